package dev.inlay.sdk;

/** The sidecar without Dapr's reminders. */
class FastJavaWorkflowSdkTests extends JavaWorkflowSdkContract {

    FastJavaWorkflowSdkTests() {
        super(false);
    }
}
