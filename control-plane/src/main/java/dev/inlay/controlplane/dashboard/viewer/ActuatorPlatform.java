package dev.inlay.controlplane.dashboard.viewer;

import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.time.TimeSource;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import reactor.core.Exceptions;

/** One application that has only the starter, seen through its Actuator. It needs no control plane. */
public final class ActuatorPlatform {

    private ActuatorPlatform() {}

    /**
     * Asks the application for its id. Blocks.
     *
     * @param token a secret, with which the dashboard can be used
     * @param port the port of the dashboard
     * @throws RoleStartException if Actuator does not answer, or refuses
     */
    public static Platform create(URI url, RuntimeApi api, String token, int port, TimeSource time) {
        String appId;
        try {
            appId = Objects.requireNonNull(api.metadata(instance(url, "", time)).block())
                    .id();
        } catch (RuntimeException e) {
            throw new RoleStartException(
                    Role.DASHBOARD.scope(), String.valueOf(Exceptions.unwrap(e).getMessage()), e);
        }
        List<Instance> instances = List.of(instance(url, appId, time));
        return new LocalPlatform(() -> instances, Map::of, null, viewer -> new LocalAccess(viewer, token, port), time);
    }

    /** The requests go to the URL. An address instead of its host saves a look-up on an event loop. */
    private static Instance instance(URI url, String appId, TimeSource time) {
        int port = url.getPort() > 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
        return new Instance("", appId, url.toString(), time.now(), "0.0.0.0", 0, port, 0, null);
    }
}
