# What this application stores and handles. TestContract.assertCompatible writes this file, and compares the code with it.
actor Auction: {}
actor Cart: {}
actor Offer: {}
actor-state Auction/state:
  value: Integer
actor-state Cart/state:
  value:
    fields:
      items:
        list:
          fields:
            name: String
            price: int
          required:
          - price
actor-state Offer/state:
  value:
    fields:
      items:
        list:
          fields:
            name: String
            price: int
          required:
          - price
actor-state Offer/total:
  value: Integer
job expire-*:
  value:
    fields:
      title: String
job overdue-*:
  value:
    fields:
      amount: int
      id: String
    required:
    - amount
listener pubsub/orders:
  value:
    fields:
      amount: int
      product: String
    required:
    - amount
listener pubsub/payments:
  value:
    fields:
      cents: int
      order: String
    required:
    - cents
listener pubsub/payments if event.type == "refused":
  value:
    fields:
      cents: int
      order: String
    required:
    - cents
listener pubsub/refunds: {}
listener pubsub/visits:
  value:
    fields:
      page: String
reminder Cart/expire: {}
reminder Offer/expire: {}
reminder Offer/offer:
  value:
    fields:
      name: String
      price: int
    required:
    - price
schedule Digests.send: {}
schedule ReportJob.cleanUp: {}
schedule report: {}
state Cart:
  value:
    fields:
      items:
        list: String
state Order:
  value:
    fields:
      amount: int
      product: String
    required:
    - amount
state Receipt:
  value:
    fields:
      number: String
task Payouts.check:
  parameters:
    invoice: long
task Payouts.notPaid:
  parameters:
    invoice: long
    failure:
      fields:
        attempts: int
        message: String
        stackTrace: String
        task: String
        type: String
      required:
      - attempts
task Payouts.pay:
  parameters:
    invoice: long
task WelcomeMails.send:
  parameters:
    userId: long
