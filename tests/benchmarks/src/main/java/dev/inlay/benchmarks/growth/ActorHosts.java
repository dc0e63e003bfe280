package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Callbacks;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRoutes;

/** Starts sidecars that share a placement service and a store, each with an application whose actors do nothing. */
final class ActorHosts {

    private final Rig rig;
    private final Path program;
    private final String store;
    private final List<String> flags;

    ActorHosts(Rig rig, Path program, String... flags) throws IOException {
        this.rig = rig;
        this.program = program;
        this.store = Manifests.store(rig.own(new Redis()));
        this.flags = new ArrayList<>(List.of(flags));
        this.flags.add("--placement-host-address=" + rig.placement());
    }

    record Host(Daprd sidecar, HttpApiClient api) {

        Mono<byte[]> call(String type, String id) {
            return api.post("/v1.0/actors/" + type + "/" + id + "/method/call");
        }
    }

    /**
     * Starts a host and waits until its actors can be called.
     *
     * @param more routes of the application that precede the others
     */
    Host start(List<String> types, Consumer<HttpServerRoutes> more) throws IOException {
        HttpApplication application = rig.own(new HttpApplication(
                0,
                more.andThen(routes -> Callbacks.hostActors(routes, types)
                        .put("/actors/{type}/{id}/method/call", HttpApplication.json("1")))));
        Daprd.Builder sidecar = Daprd.withAppId("actors").resource(store).appPort(application.port());
        flags.forEach(sidecar::flag);
        Daprd started = rig.sidecar(program, sidecar);
        Host host = new Host(started, new HttpApiClient(started.httpPort()));
        types.forEach(type -> HttpApiClient.awaitSuccess(() -> host.call(type, "0"), started.process()));
        return host;
    }
}
