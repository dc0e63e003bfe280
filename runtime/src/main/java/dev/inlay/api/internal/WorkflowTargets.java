package dev.inlay.api.internal;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.WorkflowError;
import dev.inlay.protocol.internal.workflow.TaskRouter;

/**
 * Refuses a call for the workflows of another application or namespace, which would otherwise act on this application's workflow with the
 * same id. An empty name stands for this application or namespace.
 */
public final class WorkflowTargets {

    private static final int MAX_SHOWN_LENGTH = 100;

    private WorkflowTargets() {}

    /** Finds the target by the name of its field, so that no type of request can be left out. */
    public static void requireOwn(AppIdentity self, Message request) {
        FieldDescriptor appId = request.getDescriptorForType().findFieldByName("app_id");
        if (appId != null) {
            requireOwn(self, (String) request.getField(appId));
        }
        FieldDescriptor router = request.getDescriptorForType().findFieldByName("router");
        if (router != null) {
            TaskRouter target = (TaskRouter) request.getField(router);
            requireOwn(self, target.getTargetAppID());
            require("namespace", self.namespaceOrDefault(), target.getTargetAppNamespace());
        }
    }

    public static void requireOwn(AppIdentity self, String appId) {
        require("application", self.appId(), appId);
    }

    private static void require(String kind, String own, String named) {
        if (!named.isEmpty() && !named.equals(own)) {
            String shown = named.length() > MAX_SHOWN_LENGTH ? named.substring(0, MAX_SHOWN_LENGTH) + "..." : named;
            throw InlayException.of(WorkflowError.APP_ID_INVALID, kind, shown, own);
        }
    }
}
