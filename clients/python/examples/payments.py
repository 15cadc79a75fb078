import os
import sys

from tidemark_client import AlreadyCommitted, Client, OutcomeUnknownError

order = sys.argv[1]
refund_url = os.getenv("REFUND_URL", "http://127.0.0.1:9000/refund")

with Client(os.environ["TIDEMARK_ENDPOINTS"], os.getenv("TIDEMARK_API_KEY")) as client:
    try:
        with client.transaction(order, reserve={"invoices": 1}) as tx:
            step = tx.add_compensation(refund_url, {"order": order})
            print("charged", order)  # give your payment provider `step` as the idempotency key
        print(tx.ids[0])
    except AlreadyCommitted as earlier:
        print(earlier.transaction.ids[0])
    except OutcomeUnknownError:
        sys.exit(f"{order} may be committed. Don't refund it; run this again.")
