import os

from tidemark_client import AlreadyCommitted, Client

with Client(os.environ["TIDEMARK_ENDPOINTS"], os.getenv("TIDEMARK_API_KEY")) as client:
    print(client.generate("orders"))
    print(client.generate_for("invoices", "order-8800"))  # the same number on every run

    try:
        with client.transaction("order-8801", reserve={"invoices": 1}) as tx:
            print("charge the card here")  # if this fails, the transaction is voided
        print(tx.ids[0])
    except AlreadyCommitted as earlier:  # the block was skipped
        print(earlier.transaction.ids[0])
