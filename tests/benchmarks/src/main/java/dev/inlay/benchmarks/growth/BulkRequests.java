package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** Sends single requests with many items of 100 bytes. */
final class BulkRequests implements Trial {

    private static final String STATE = "/v1.0/state/" + Manifests.STORE;
    private static final String PUBLISH = "/v1.0-alpha1/publish/bulk/" + Manifests.PUBSUB + "/orders";
    private static final String VALUE = new String(Payloads.order(100), StandardCharsets.UTF_8);

    /** Occurs once in a value, whose fields daprd stores in any order. */
    private static final Pattern FOUND = Pattern.compile("\"order\":");

    /** One request is too short to be measured. */
    private static final int REQUESTS = 3;

    private final Daprd sidecar;
    private final HttpApiClient api;

    BulkRequests(Rig rig, Path program) throws IOException {
        Redis redis = rig.own(new Redis());
        sidecar = rig.sidecar(
                program,
                Daprd.withAppId("bulk").resource(Manifests.store(redis)).resource(Manifests.pubsub(redis)));
        api = new HttpApiClient(sidecar.httpPort());
    }

    @Override
    public List<Double> run(int size) {
        byte[] writes = array(size, "{\"key\":\"key-%d\",\"value\":" + VALUE + "}");
        byte[] keys = array(size, "\"key-%d\"");
        byte[] events =
                array(size, "{\"entryId\":\"%d\",\"contentType\":\"application/json\",\"event\":" + VALUE + "}");
        Mono<byte[]> get = api.post(STATE + "/bulk", Payloads.utf8("{\"keys\":"), keys, Payloads.utf8("}"));

        double saving = microsEach(size, api.post(STATE, writes));
        double getting = microsEach(size, get);
        double publishing = microsEach(size, api.post(PUBLISH, events));

        // A bulk get reports the keys that have failed with status 200.
        String values = new String(Objects.requireNonNull(get.block(Measurements.LIMIT)), StandardCharsets.UTF_8);
        long found = FOUND.matcher(values).results().count();
        if (found != size) {
            throw new IllegalStateException("a bulk get has returned " + found + " of " + size + " values");
        }
        return List.of(saving, getting, publishing, Measurements.mebibytes(sidecar));
    }

    private static double microsEach(int size, Mono<byte[]> request) {
        return Measurements.microsEach(
                REQUESTS * size, request.repeat(REQUESTS - 1).then());
    }

    /** @param item has {@code %d} for its number */
    private static byte[] array(int size, String item) {
        return Payloads.utf8(IntStream.range(0, size)
                .mapToObj(number -> item.replace("%d", Integer.toString(number)))
                .collect(Collectors.joining(",", "[", "]")));
    }
}
