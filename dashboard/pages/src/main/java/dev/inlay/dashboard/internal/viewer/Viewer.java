package dev.inlay.dashboard.internal.viewer;

import dev.inlay.dashboard.internal.instance.AppControl;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.log.Logs;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Who uses the dashboard, and what they can reach. Pages show nothing else. */
public interface Viewer {

    /** The name, for the log and the header of pages. */
    String name();

    /** Whether nobody else can sign in, so that pages need not show the name. */
    default boolean isOnlyUser() {
        return false;
    }

    /** Whether the viewer may submit forms. */
    default boolean mayChange() {
        return true;
    }

    /** The namespaces that can be selected; empty on a developer's machine, which has none. */
    List<String> namespaces();

    /** The namespace that is shown; empty for all. */
    String namespace();

    /** Whether the applications of a namespace are shown. */
    boolean sees(String namespace);

    /** What the applications have logged. */
    Logs logs();

    /** The manifests that apply to these instances. Those that this viewer may not read are left out. */
    Mono<List<AppManifests>> manifests(List<Instance> instances);

    /** Stops applications and starts them again; null if that is not for the dashboard to do. */
    default @Nullable AppControl control() {
        return null;
    }

    /** The control plane of the cluster; empty on a developer's machine. */
    default Mono<ControlPlaneState> controlPlane() {
        return Mono.empty();
    }

    /**
     * Calls the HTTP API of an instance.
     *
     * @param call gets the address of the API, which is valid until the call ends
     */
    <T> Mono<T> connect(Instance instance, Function<InetSocketAddress, Mono<T>> call);
}
