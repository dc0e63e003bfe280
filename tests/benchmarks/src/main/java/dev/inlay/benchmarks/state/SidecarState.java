package dev.inlay.benchmarks.state;

import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import reactor.core.publisher.Mono;

/** Reads and writes through the HTTP API of a sidecar. */
record SidecarState(HttpApiClient sidecar) implements Store {

    private static final String PATH = "/v1.0/state/" + Manifests.STORE;

    @Override
    public Mono<?> get(String key) {
        return sidecar.get(PATH + "/" + key).filter(body -> body.length > 0);
    }

    @Override
    public Mono<?> save(String key, byte[] value) {
        return sidecar.post(PATH, Payloads.utf8("[{\"key\":\"" + key + "\",\"value\":"), value, Payloads.utf8("}]"));
    }
}
