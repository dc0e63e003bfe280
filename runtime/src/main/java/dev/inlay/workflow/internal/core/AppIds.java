package dev.inlay.workflow.internal.core;

/** The app ids in the events of a workflow, where an empty one stands for the workflow's own application. */
public final class AppIds {

    private AppIds() {}

    public static boolean isOwn(String appId, String ownAppId) {
        return appId.isEmpty() || appId.equals(ownAppId);
    }
}
