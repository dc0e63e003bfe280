package dev.inlay.internal.workflow.core;

/** The app ids in the events of a workflow, where an empty one stands for the workflow's own application. */
public final class EventAppIds {

    private EventAppIds() {}

    public static boolean isOwn(String appId, String ownAppId) {
        return appId.isEmpty() || appId.equals(ownAppId);
    }
}
