# What this application stores and handles. TestContract.assertCompatible writes this file, and compares the code with it.
job expire-*:
  value:
    fields:
      title: String
job overdue-*:
  value:
    fields:
      amount: int
      id: String
schedule Digests.send: {}
schedule ReportJob.cleanUp: {}
schedule report: {}
task WelcomeMails.send:
  parameters:
    userId: long
