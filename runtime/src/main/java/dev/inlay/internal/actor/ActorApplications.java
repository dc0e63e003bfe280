package dev.inlay.internal.actor;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.MemberPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.placement.QualifiedTypes;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides whose actor a call reaches if several applications have an actor type of the same name. Thread-safe. */
final class ActorApplications {

    private final Placement placement;
    private final Function<String, @Nullable String> ownAppId;

    /** @param ownAppId for an actor type that this application can host, its app id; otherwise null */
    ActorApplications(Placement placement, Function<String, @Nullable String> ownAppId) {
        this.placement = placement;
        this.ownAppId = ownAppId;
    }

    /**
     * Where a call must go.
     *
     * @param appId null for whichever application hosts the type
     */
    record Target(ActorKey actor, @Nullable String appId) {

        boolean accepts(ActorLocation location) {
            return appId == null || appId.equals(location.appId());
        }
    }

    /**
     * The application that the caller has chosen, or else this one if it has the type, also while it hosts no actors yet. Only a cluster
     * has that default; see {@link dev.inlay.internal.placement.TypeCollisions}.
     */
    Target target(ActorKey actor, MessageHeaders headers) {
        Target chosen = chosen(actor, headers);
        return chosen.appId() == null && placement instanceof MemberPlacement
                ? new Target(actor, ownAppId.apply(actor.type()))
                : chosen;
    }

    /** The choice of the caller, which stays in the request up to the actor's host. */
    static Target chosen(ActorKey actor, MessageHeaders headers) {
        String appId = headers.first(ActorClient.APP_ID_HEADER);
        return new Target(actor, appId == null || appId.isEmpty() ? null : appId);
    }

    /** An actor that passes on the headers of its call must not pass on the choice of its caller. */
    static InvokeRequest withoutChoice(InvokeRequest request) {
        MessageHeaders headers = request.headers();
        return headers.contains(ActorClient.APP_ID_HEADER)
                ? request.withHeaders(
                        headers.toBuilder().remove(ActorClient.APP_ID_HEADER).build())
                : request;
    }

    /** Whether the caller has chosen an application whose actor type may differ from the type that this instance hosts. */
    boolean isForeign(Target target) {
        String appId = target.appId();
        return appId != null && !appId.equals(ownAppId.apply(target.actor().type()));
    }

    /** The name under which placement has the hosts of the target. */
    String placedType(Target target) {
        ActorKey actor = target.actor();
        String appId = target.appId();
        if (appId == null || !isForeign(target)) {
            return actor.type();
        }
        String qualified = QualifiedTypes.of(appId, actor.type());
        return placement.find(qualified, actor.id()) == null ? actor.type() : qualified;
    }

    /** The error for a target that placement gives to a host of another application. */
    static InlayException otherApplication(Target target, ActorLocation location) {
        return noHostIn(target, ": placement gives the actor to the application '" + location.appId() + "'");
    }

    private static InlayException noHostIn(Target target, String detail) {
        return new InlayException(
                ActorError.NO_ADDRESS,
                ActorError.NO_ADDRESS.text(target.actor()) + " in the application '" + target.appId() + "'" + detail);
    }

    /** The error for a target for which placement has no host. */
    InlayException noHost(Target target) {
        ActorKey actor = target.actor();
        if (target.appId() != null) {
            return noHostIn(target, "");
        }
        List<String> applications = placement.members().entrySet().stream()
                .filter(host -> host.getValue().contains(actor.type()))
                .map(host -> host.getKey().appId())
                .distinct()
                .sorted()
                .toList();
        return applications.size() > 1
                ? InlayException.of(ActorError.TYPE_AMBIGUOUS, actor.type(), String.join(", ", applications))
                : InlayException.of(ActorError.NO_ADDRESS, actor);
    }
}
