package dev.inlay.internal.endpoint;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.WorkflowError;
import dev.inlay.protocol.internal.workflow.TaskRouter;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the application that a call of the workflow API is for. An empty name stands for this application or namespace. */
public final class WorkflowTargets {

    private static final int MAX_SHOWN_LENGTH = 100;

    /** An app id becomes a part of an actor type, in which a dot would separate it from the namespace. */
    private static final Pattern APP_ID = Pattern.compile("[\\w-]{1,253}");

    private WorkflowTargets() {}

    /**
     * Finds the target by the name of its field, so that no type of request can be left out.
     *
     * @return empty for this application
     */
    public static String appIdOf(AppIdentity self, Message request) {
        FieldDescriptor appId = request.getDescriptorForType().findFieldByName("app_id");
        if (appId != null) {
            return appIdOf(self, List.of((String) request.getField(appId)));
        }
        FieldDescriptor router = request.getDescriptorForType().findFieldByName("router");
        if (router == null) {
            return "";
        }
        TaskRouter target = (TaskRouter) request.getField(router);
        require("namespace", self.namespaceOrDefault(), target.getTargetAppNamespace());
        return appIdOf(self, List.of(target.getTargetAppID()));
    }

    /**
     * @param named each app id that the call has
     * @return empty for this application
     */
    public static String appIdOf(AppIdentity self, List<String> named) {
        List<String> distinct =
                named.stream().filter(each -> !each.isEmpty()).distinct().toList();
        if (distinct.size() > 1) {
            throw invalid("the call names the applications '" + shown(distinct.get(0)) + "' and '"
                    + shown(distinct.get(1)) + "' (expected: one)");
        } else if (distinct.isEmpty() || distinct.get(0).equals(self.appId())) {
            return "";
        } else if (!APP_ID.matcher(distinct.get(0)).matches()) {
            throw invalid("the app id '" + shown(distinct.get(0))
                    + "' is invalid (expected: up to 253 letters, digits, - and _, without a namespace)");
        }
        return distinct.get(0);
    }

    /** For a call that cannot reach another application, and would otherwise act on this application's workflow with the same id. */
    public static void requireOwn(AppIdentity self, String appId) {
        require("application", self.appId(), appId);
    }

    private static void require(String kind, String own, String named) {
        if (!named.isEmpty() && !named.equals(own)) {
            throw InlayException.of(WorkflowError.APP_ID_INVALID, kind, shown(named), own);
        }
    }

    private static InlayException invalid(String message) {
        return new InlayException(WorkflowError.APP_ID_INVALID, message);
    }

    private static String shown(String name) {
        return name.length() > MAX_SHOWN_LENGTH ? name.substring(0, MAX_SHOWN_LENGTH) + "..." : name;
    }
}
