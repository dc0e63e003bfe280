package dev.inlay.services.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.network.http.HttpServers;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/**
 * Moto, an emulator of AWS, behind a proxy. Moto's conditions and transactions are not atomic, so the proxy passes one request at a time,
 * and does the waiting of long polls itself. It can also answer in Moto's place.
 */
public final class MotoServer {

    public static final String REGION = "eu-west-1";
    public static final String ACCOUNT = "123456789012";

    private static final Pattern WAIT = Pattern.compile("\"WaitTimeSeconds\":(\\d+)");
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static @Nullable MotoServer shared;

    /** @param action as {@code PutItem} */
    record Call(String action, String body, Map<String, String> headers) {}

    record Reply(int status, String contentType, String body) {

        static Reply json(int status, String body) {
            return new Reply(status, "application/x-amz-json-1.0", body);
        }

        static Reply error(int status, String type, String message) {
            return json(status, "{\"__type\":\"" + type + "\",\"message\":\"" + message + "\"}");
        }
    }

    interface Interceptor {
        Reply answer(Call call, Supplier<Reply> moto);
    }

    private final int port = FreePorts.find();
    private final Scheduler worker = Schedulers.fromExecutorService(Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "moto-proxy");
        thread.setDaemon(true);
        return thread;
    }));
    private final Map<String, Reply> reads = new HashMap<>();
    private final ChildProcess process;
    private final DisposableServer proxy;
    private volatile Interceptor interceptor = (call, moto) -> moto.get();
    private volatile Sinks.Empty<Void> change = Sinks.empty();

    private MotoServer(Path folder) {
        process = ChildProcess.start(
                List.of(ServerPrograms.find("moto_server"), "-H", "127.0.0.1", "-p", Integer.toString(port)),
                Map.of("AWS_EC2_METADATA_DISABLED", "true"),
                folder.resolve("moto.log"));
        process.awaitReady(() -> {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
        proxy = HttpServers.create().host("127.0.0.1").handle(this::handle).bindNow();
    }

    /** It runs until the tests end. Tests need names of their own. */
    public static synchronized MotoServer shared() {
        if (shared == null) {
            System.setProperty("aws.disableEc2Metadata", "true");
            try {
                Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
                shared = new MotoServer(Files.createTempDirectory(target, "moto"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(shared.process::close));
        }
        return shared;
    }

    public static String newName(String prefix) {
        return prefix + "-" + NAMES.incrementAndGet();
    }

    public String url() {
        return "http://127.0.0.1:" + proxy.port();
    }

    /** The metadata with which a component uses this server. */
    public Map<String, String> fields() {
        return Map.of("endpoint", url(), "region", REGION, "accessKey", "tester", "secretKey", "secret-of-the-tester");
    }

    /** Creates a table, and returns its name. */
    public String createTable(String keyAttribute) {
        String name = newName("state");
        try (DynamoDbClient client = client(DynamoDbClient.builder())) {
            client.createTable(table -> table.tableName(name)
                    .billingMode(BillingMode.PAY_PER_REQUEST)
                    .keySchema(KeySchemaElement.builder()
                            .attributeName(keyAttribute)
                            .keyType(KeyType.HASH)
                            .build())
                    .attributeDefinitions(AttributeDefinition.builder()
                            .attributeName(keyAttribute)
                            .attributeType(ScalarAttributeType.S)
                            .build()));
        }
        return name;
    }

    /** A blocking client of the SDK, which the caller closes. */
    public <B extends AwsClientBuilder<B, C>, C> C client(B builder) {
        return client(builder, REGION);
    }

    <B extends AwsClientBuilder<B, C>, C> C client(B builder, String region) {
        return builder.endpointOverride(URI.create(url()))
                .region(Region.of(region))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("tester", "secret")))
                .build();
    }

    void intercept(Interceptor other) {
        interceptor = other;
    }

    void passAll() {
        intercept((call, moto) -> moto.get());
    }

    private Mono<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.requestHeaders().forEach(header -> headers.put(header.getKey(), header.getValue()));
        return request.receive()
                .aggregate()
                .asString(UTF_8)
                .defaultIfEmpty("")
                .flatMap(body -> {
                    String action = headers.containsKey("X-Amz-Target")
                            ? headers.get("X-Amz-Target").replaceFirst(".*\\.", "")
                            : body.replaceFirst("(?s)^Action=(\\w+).*", "$1");
                    Matcher wait = WAIT.matcher(body);
                    return action.equals("ReceiveMessage") && wait.find()
                            ? poll(
                                    new Call(action, body.replace(wait.group(), "\"WaitTimeSeconds\":0"), headers),
                                    Duration.ofSeconds(Long.parseLong(wait.group(1))))
                            : answer(new Call(action, body, headers));
                })
                .flatMap(reply -> response.status(reply.status())
                        .header("Content-Type", reply.contentType())
                        .sendString(Mono.just(reply.body()), UTF_8)
                        .then());
    }

    private Mono<Reply> poll(Call call, Duration wait) {
        long end = System.nanoTime() + wait.toNanos();
        Mono<Void> changed = change.asMono();
        return answer(call)
                .flatMap(reply -> reply.status() != 200 || reply.body().contains("ReceiptHandle") || wait.isNegative()
                        ? Mono.just(reply)
                        : changed.timeout(Duration.ofMillis(250), Mono.empty())
                                .then(Mono.defer(() -> poll(call, Duration.ofNanos(end - System.nanoTime())))));
    }

    private Mono<Reply> answer(Call call) {
        return Mono.fromCallable(() -> {
                    Reply reply = interceptor.answer(call, () -> remembering(call));
                    if (call.action().matches("Publish|(Delete|Change|Send)Message.*")) {
                        Sinks.Empty<Void> before = change;
                        change = Sinks.empty();
                        before.tryEmitEmpty();
                    }
                    return reply;
                })
                .subscribeOn(worker);
    }

    /** Moto takes milliseconds for each request, and the kit reads the same items thousands of times. */
    private Reply remembering(Call call) {
        if (call.action().equals("GetItem")) {
            return reads.computeIfAbsent(call.body(), any -> forward(call));
        }
        Reply reply = forward(call);
        if (reply.status() == 200) {
            reads.clear();
        }
        return reply;
    }

    private Reply forward(Call call) {
        try {
            HttpURLConnection http = (HttpURLConnection)
                    URI.create("http://127.0.0.1:" + port + "/").toURL().openConnection(Proxy.NO_PROXY);
            Stream.of("Authorization", "Content-Type", "X-Amz-Target")
                    .filter(call.headers()::containsKey)
                    .forEach(
                            name -> http.setRequestProperty(name, call.headers().get(name)));
            http.setDoOutput(true);
            http.getOutputStream().write(call.body().getBytes(UTF_8));
            int status = http.getResponseCode();
            try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return new Reply(
                        status,
                        Objects.toString(http.getContentType(), "text/xml"),
                        body == null ? "" : new String(body.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
