package dev.inlay.benchmarks;

import dev.inlay.state.StateClient;
import dev.inlay.testkit.daprd.Daprd;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.reactive.RedisReactiveCommands;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares reading and writing a value in Redis: with the Redis driver, with the embedded runtime, and through daprd.
 */
final class RedisStateBenchmark {

    private static final String APP_ID = "embedded";
    private static final String KEY = "order";
    private static final String DRIVER_KEY = "driver||" + KEY;
    private static final String VALUE = "{\"orderId\":42,\"item\":\"a small thing\",\"amount\":3}";

    /**
     * The minimum that a write in Dapr's data layout requires: check the version, set the data, increment the version.
     */
    private static final String WRITE_SCRIPT = """
            local version = redis.call('HGET', KEYS[1], 'version')
            if version and ARGV[1] ~= '' and version ~= ARGV[1] then return redis.error_reply('mismatch') end
            redis.call('HSET', KEYS[1], 'data', ARGV[2])
            return redis.call('HINCRBY', KEYS[1], 'version', 1)
            """;

    private final Settings settings;
    private final Path folder;
    private final Report report;

    RedisStateBenchmark(Settings settings, Path folder, Report report) {
        this.settings = settings;
        this.folder = folder;
        this.report = report;
    }

    void run() {
        report.title("State on Redis", """
                One key with a value of %d bytes in Dapr's data layout (a hash with data and version), %d concurrent callers.
                Lettuce: the Redis driver with one connection. Reads use HGETALL, writes use a script that checks and
                increments the version.
                """.formatted(VALUE.length(), settings.concurrency()));
        try (Redis redis = Redis.start()) {
            RedisClient client = RedisClient.create(RedisURI.create("127.0.0.1", redis.port()));
            try (StatefulRedisConnection<String, String> connection = client.connect();
                    EmbeddedState embedded = new EmbeddedState(APP_ID, redis.port())) {
                measureAll(redis, connection.reactive(), embedded.client());
            } finally {
                client.shutdown();
            }
        }
    }

    private void measureAll(Redis redis, RedisReactiveCommands<String, String> commands, StateClient embedded) {
        String digest = String.valueOf(commands.scriptLoad(WRITE_SCRIPT).block());
        List<MeasuredProcess> processes = List.of(MeasuredProcess.caller(), redis.measured());
        Scenario save = new Scenario("save: Lettuce", processes, () -> commands.<Long>evalsha(
                        digest, ScriptOutputType.INTEGER, new String[] {DRIVER_KEY}, "", VALUE)
                .next());
        Scenario get = new Scenario(
                "get: Lettuce", processes, () -> commands.hgetall(DRIVER_KEY).collectList());
        byte[] value = VALUE.getBytes(StandardCharsets.UTF_8);
        Scenario embeddedSave = new Scenario("save: embedded", processes, () -> embedded.save(KEY, value));
        Scenario embeddedGet = new Scenario("get: embedded", processes, () -> embedded.get(KEY, byte[].class));
        HttpApiClient.awaitSuccess(save.call());
        HttpApiClient.awaitSuccess(embeddedSave.call());
        if (settings.daprd() == null) {
            report.line("DAPR_BIN is not set: daprd is not measured.");
            measure(get, List.of(embeddedGet));
            measure(save, List.of(embeddedSave));
            return;
        }
        SidecarVariant variant = new SidecarVariant("daprd", settings.daprd(), folder, redis.port());
        try (Daprd daprd = variant.startWithoutMetrics("daprd-state", 0)) {
            HttpApiClient calls = new HttpApiClient("daprd-state", daprd.httpPort(), settings.concurrency());
            List<MeasuredProcess> processesWithDaprd =
                    List.of(MeasuredProcess.caller(), new MeasuredProcess("daprd", daprd.process()), redis.measured());
            byte[] body = ("[{\"key\":\"" + KEY + "\",\"value\":" + VALUE + "}]").getBytes(StandardCharsets.UTF_8);
            Scenario daprdSave = new Scenario(
                    "save: daprd",
                    processesWithDaprd,
                    () -> calls.exchange(HttpMethod.POST, "/v1.0/state/statestore", body));
            Scenario daprdGet = new Scenario(
                    "get: daprd",
                    processesWithDaprd,
                    () -> calls.exchange(HttpMethod.GET, "/v1.0/state/statestore/" + KEY, null));
            HttpApiClient.awaitSuccess(daprdSave.call(), daprd.process());
            measure(get, List.of(embeddedGet, daprdGet));
            measure(save, List.of(embeddedSave, daprdSave));
        }
    }

    private void measure(Scenario driver, List<Scenario> others) {
        List<Scenario> scenarios = new ArrayList<>(List.of(driver));
        scenarios.addAll(others);
        Map<Scenario, Measurement> measurements =
                new LoadGenerator(settings.concurrency()).measureInTurns(scenarios, settings);
        report.line("");
        report.table(measurements);
        report.ratios(measurements, driver);
    }
}
