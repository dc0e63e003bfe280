package dev.inlay.sdk;

/** The sidecar's default, which writes Dapr's reminders. */
class JavaWorkflowSdkTests extends JavaWorkflowSdkContract {

    JavaWorkflowSdkTests() {
        super(true);
    }
}
