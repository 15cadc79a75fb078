tenants:
  shop:
    limits: {ids_per_day: 1000000}
    namespaces:
      invoices: {kind: sequence, mode: gapless, template: "INV-{seq:3}"}
      orders: {kind: sequence}
  support:
    namespaces:
      tickets: {kind: sequence, mode: monotonic}
