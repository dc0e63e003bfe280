package dev.inlay.spring.internal.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.network.app.Loops;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.spring.apps.ApplicationLauncher;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.apache.catalina.Container;
import org.apache.catalina.Globals;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.Service;
import org.apache.catalina.WebResourceRoot;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.AbstractEndpoint;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.OverridingClassLoader;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.util.DisconnectedClientHelper;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** An application cannot tell a connection in memory from a socket. Each test has a connector of its own in one Tomcat. */
class TomcatConnectionTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_BODY = 8 << 20;

    @TempDir
    static Path folder;

    private static ApplicationLauncher launcher;
    private static ConfigurableApplicationContext context;
    private static ServletApplication application;
    private static Service service;

    private final Connector connector = new Connector(Http11NioProtocol.class.getName());
    private final Http11NioProtocol protocol = (Http11NioProtocol) connector.getProtocolHandler();
    private final LoopResources loops = LoopResources.create("runtime", 1, true);

    enum Transport {
        SOCKET,
        MEMORY
    }

    @BeforeAll
    static void startApplication() {
        launcher = new ApplicationLauncher(folder);
        context = launcher.start(
                ServletApplication.class,
                "shop",
                WebApplicationType.SERVLET,
                "--inlay.state.embedded=false",
                "--inlay.pubsub.embedded=false");
        application = context.getBean(ServletApplication.class);
        WebResourceRoot resources =
                (WebResourceRoot) context.getBean(ServletContext.class).getAttribute(Globals.RESOURCES_ATTR);
        service = Container.getService(resources.getContext());
    }

    @AfterAll
    static void stopApplication() {
        launcher.close();
    }

    @AfterEach
    void removeConnector() throws LifecycleException {
        service.removeConnector(connector);
        connector.destroy();
        loops.disposeLater(Duration.ZERO, TIMEOUT).block(TIMEOUT);
    }

    private AppChannel open(Transport transport) {
        ApplicationWebServer server = startConnector();
        return transport == Transport.SOCKET ? new LoopbackAppChannel(server) : new LoopbackAppChannel(server, context);
    }

    private ApplicationWebServer startConnector() {
        if (!connector.getState().isAvailable()) {
            connector.setPort(0);
            connector.setProperty("bindOnInit", "false");
            protocol.setAddress(InetAddress.getLoopbackAddress());
            service.addConnector(connector);
        }
        return new ApplicationWebServer() {
            {
                started(false, InetAddress.getLoopbackAddress(), connector.getLocalPort());
            }
        };
    }

    /** An event loop as a runtime has them, and a channel that is past its first call, which changes the thread. */
    private EventLoop runtimeLoop(AppChannel channel) {
        text(channel.invoke(request("GET", "view")));
        EventLoopGroup group = loops.onServer(LoopResources.DEFAULT_NATIVE);
        Loops.adopt(group);
        return group.next();
    }

    private static InvokeRequest request(String verb, String path) {
        return new InvokeRequest("shop", verb, path);
    }

    private static Mono<byte[]> body(Mono<InvokeResponse> call) {
        return call.flatMap(response -> response.body().toBytes(MAX_BODY));
    }

    private static String text(Mono<InvokeResponse> call) {
        return new String(Objects.requireNonNull(body(call).block(TIMEOUT)), StandardCharsets.ISO_8859_1);
    }

    /** All that a caller gets, without times. */
    private static String outcome(AppChannel channel, InvokeRequest request) {
        InvokeResponse response = Objects.requireNonNull(channel.invoke(request).block(TIMEOUT));
        List<Object> parts = new ArrayList<>(List.of(response.status()));
        response.headers().toBuilder().remove("date").build().forEach((name, values) -> parts.add(name + values));
        String body = text(Mono.just(response)).replaceAll("\"timestamp\":\"[^\"]*\"", "");
        // Tomcat's own error pages may have a stack trace.
        parts.add(body.startsWith("<!doctype") ? "page" : body.length() < 2000 ? body : body.hashCode());
        return parts.toString();
    }

    private static byte[] randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static MessageBody inChunks(byte[] bytes, int size) {
        return MessageBody.stream(Flux.range(0, bytes.length / size).map(i -> ByteBuffer.wrap(bytes, i * size, size)));
    }

    /** A body of which only the first byte comes. */
    private static MessageBody stalled() {
        return MessageBody.stream(Flux.just(ByteBuffer.allocate(1)).concatWith(Flux.never()), 2);
    }

    private NioEndpoint endpoint() {
        return Objects.requireNonNull(ReflectionTestUtils.invokeMethod(protocol, "getEndpoint"));
    }

    /** Whether Tomcat has accepted a socket at the time of a call. */
    private boolean usesSocket(AppChannel channel) {
        NioEndpoint endpoint = endpoint();
        application.script = (request, response) ->
                response.getWriter().print(endpoint.getConnections().size());
        return !text(channel.invoke(request("GET", "script"))).equals("0");
    }

    @Test
    void theStarterCallsTomcatWithoutASocket() {
        application.script = (request, response) -> response.getOutputStream().write(new byte[MAX_BODY]);
        CompletableFuture<InvokeResponse> unread = context.getBean(AppChannel.class)
                .invoke(request("GET", "script"))
                .toFuture();

        assertThat(unread).succeedsWithin(TIMEOUT);
        await().atMost(TIMEOUT).until(TomcatConnectionTests::isAThreadWaitingInMemory);
        unread.join().body().release();
        await().atMost(TIMEOUT).until(() -> !isAThreadWaitingInMemory());
    }

    private static boolean isAThreadWaitingInMemory() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().startsWith(TomcatSocket.class.getName())
                        && frame.getMethodName().equals("await"));
    }

    @Test
    void bothTransportsGiveTheSameResults() throws IOException {
        protocol.setCompression("on");
        AppChannel memory = open(Transport.MEMORY);
        AppChannel socket = open(Transport.SOCKET);
        assertThat(usesSocket(memory)).isFalse();
        assertThat(usesSocket(socket)).isTrue();
        byte[] bytes = randomBytes(300_000);
        Path file = Files.write(folder.resolve("file"), bytes);
        InvokeRequest post = request("POST", "view");

        assertSame(memory, socket, 200, request("GET", "view/a%20b;c=d").withQuery("a=Z%C3%BCrich&a=2"));
        assertSame(memory, socket, 200, request("GET", "view").withHeader("X-Name", "Zürich €"));
        assertSame(memory, socket, 200, request("HEAD", "large"));
        assertSame(memory, socket, 200, request("OPTIONS", "view"));
        assertSame(memory, socket, 200, post.withBody(MessageBody.of(bytes)));
        assertSame(memory, socket, 200, post.withBody(inChunks(bytes, 100)));
        assertSame(
                memory, socket, 200, post.withHeader("expect", "100-continue").withBody(MessageBody.of(bytes)));
        assertSame(
                memory,
                socket,
                200,
                post.withHeader("content-type", "application/x-www-form-urlencoded")
                        .withBody(MessageBody.of("a=b".getBytes(StandardCharsets.UTF_8))));
        assertSame(memory, socket, 200, request("POST", "large").withBody(MessageBody.of(bytes)));
        assertSame(memory, socket, 200, request("GET", "large").withHeader("accept-encoding", "gzip"));
        assertSame(memory, socket, 200, request("GET", "later"));
        assertSame(memory, socket, 200, request("GET", "never"));
        assertSame(memory, socket, 200, request("GET", "file").withQuery("name=" + file));
        assertSame(memory, socket, 400, request("GET", "view").withQuery("a={}"));
        assertSame(memory, socket, 404, request("GET", "missing"));
        assertSame(memory, socket, 405, request("TRACE", "view"));
        assertSame(memory, socket, 500, request("GET", "failure"));
        // Tomcat has read all of this request when it closes, so the socket is not reset.
        protocol.setMaxHeaderCount(3);
        assertSame(memory, socket, 400, request("GET", "view").withHeader("one", "too many"));
    }

    private static void assertSame(AppChannel memory, AppChannel socket, int status, InvokeRequest request) {
        assertThat(outcome(memory, request))
                .as("%s %s", request.verb(), request.pathAndQuery())
                .startsWith("[" + status + ",")
                .isEqualTo(outcome(socket, request));
    }

    @Test
    void aTomcatThatMisreadsAConnectionInMemoryGetsSockets() {
        AppChannel channel = open(Transport.MEMORY);
        AbstractEndpoint.Handler<NioChannel> usual = endpoint().getHandler();
        ProxyFactory changed = new ProxyFactory(usual);
        changed.addAdvice((MethodInterceptor)
                call -> call.getMethod().getName().equals("process") && call.getArguments()[0] instanceof TomcatSocket
                        ? AbstractEndpoint.Handler.SocketState.CLOSED
                        : call.proceed());
        ReflectionTestUtils.invokeMethod(endpoint(), "setHandler", changed.getProxy());

        assertThat(usesSocket(channel)).isTrue();
    }

    @Test
    void theSelfCheckEndsIfTomcatIsSilent() {
        TomcatSelfCheck check = new TomcatSelfCheck(new MemoryPipe(), new MemoryPipe(), Duration.ofMillis(1));

        assertThatThrownBy(check::run).hasMessage("it has been silent for 1 ms");
    }

    @Test
    void aConnectorWithoutKeepAlivePassesTheSelfCheck() {
        protocol.setMaxKeepAliveRequests(1);

        assertThat(usesSocket(open(Transport.MEMORY))).isFalse();
    }

    @Test
    void theLimitOfHeadersApplies() {
        InvokeRequest request = request("GET", "view").withHeader("cookie", "x".repeat(100_000));

        assertThat(outcome(open(Transport.MEMORY), request)).startsWith("[400,");
    }

    @Test
    void concurrentCallersGetTheirOwnResponsesWhileTomcatEndsConnections() {
        protocol.setMaxKeepAliveRequests(3);
        AppChannel channel = open(Transport.MEMORY);
        application.script = (request, response) -> request.getInputStream().transferTo(response.getOutputStream());

        Flux<Boolean> calls = Flux.range(0, 200)
                .flatMap(
                        number -> {
                            byte[] sent = (number + ",").repeat(number * number).getBytes(StandardCharsets.UTF_8);
                            return body(channel.invoke(request("POST", "script").withBody(MessageBody.of(sent))))
                                    .map(received -> Arrays.equals(sent, received));
                        },
                        8);

        assertThat(calls.collectList().block(TIMEOUT)).hasSize(200).containsOnly(true);
    }

    @Test
    void nonBlockingReadsAndWritesContinueWhenThereIsRoom() {
        byte[] bytes = randomBytes(2_000_000);
        InvokeRequest request = request("POST", "echo").withBody(inChunks(bytes, 50_000));

        assertThat(body(open(Transport.MEMORY).invoke(request)).block(TIMEOUT)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @EnumSource
    void aWriterLearnsThatTheCallerHasLeft(Transport transport) {
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        application.script = (request, response) -> {
            try {
                while (!failure.isDone()) {
                    response.getOutputStream().write(new byte[1000]);
                }
            } catch (IOException e) {
                failure.complete(e);
            }
        };

        open(transport)
                .invoke(request("GET", "script"))
                .flatMapMany(response -> response.body().stream())
                .blockFirst(TIMEOUT);

        assertThat(failure).succeedsWithin(TIMEOUT).matches(DisconnectedClientHelper::isClientDisconnectedException);
    }

    @Test
    void theResponseToACancelledCallIsWrittenWithoutAnError() {
        AppChannel channel = open(Transport.MEMORY);
        EventLoop loop = runtimeLoop(channel);
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        application.script = (request, response) -> {
            started.complete(true);
            cancelled.join();
            response.flushBuffer();
            written.complete(true);
        };
        CompletableFuture<InvokeResponse> call =
                on(loop, channel.invoke(request("GET", "script"))).toFuture();
        assertThat(started).succeedsWithin(TIMEOUT);

        call.cancel(false);
        loop.execute(() -> cancelled.complete(true));

        assertThat(written).succeedsWithin(TIMEOUT);
    }

    @Test
    void aCallerThatDoesNotReadHoldsUpTheWriterUntilItsTimeout() {
        AtomicLong written = new AtomicLong();
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        application.script = (request, response) -> {
            try {
                while (written.addAndGet(1000) < MAX_BODY) {
                    response.getOutputStream().write(new byte[1000]);
                }
            } catch (IOException e) {
                failure.complete(e);
            }
        };
        protocol.setConnectionTimeout(100);
        // So the wait for the request itself, which has the same timeout, is never checked.
        protocol.setProperty("socket.timeoutInterval", Long.toString(TIMEOUT.toMillis()));

        open(Transport.MEMORY).invoke(request("GET", "script")).toFuture();

        assertThat(failure).succeedsWithin(TIMEOUT).matches(TomcatConnectionTests::isTimeout);
        assertThat(written).hasValueLessThan(5L * MemoryPipe.CAPACITY);
    }

    private static boolean isTimeout(IOException error) {
        return NestedExceptionUtils.getMostSpecificCause(error) instanceof SocketTimeoutException;
    }

    @Test
    void anApplicationThatDoesNotReadHoldsUpTheCaller() {
        AtomicLong sent = new AtomicLong();
        Flux<ByteBuffer> endless = Flux.generate(sink -> sink.next(ByteBuffer.allocate(1000)));
        application.script = (request, response) -> {
            await().atMost(TIMEOUT).until(() -> sent.get() >= MemoryPipe.CAPACITY - 2000);
            response.getWriter().print(sent.get());
            response.getWriter().close();
        };
        InvokeRequest request =
                request("POST", "script").withBody(MessageBody.stream(endless.doOnNext(bytes -> sent.addAndGet(1000))));

        assertThat(Long.parseLong(text(open(Transport.MEMORY).invoke(request)))).isLessThan(2L * MemoryPipe.CAPACITY);
    }

    @ParameterizedTest
    @EnumSource
    void aBlockingReadOfAStalledBodyTimesOut(Transport transport) {
        protocol.setDisableUploadTimeout(false);
        protocol.setConnectionUploadTimeout(50);
        CompletableFuture<IOException> failure = new CompletableFuture<>();
        application.script = (request, response) -> {
            try {
                request.getInputStream().readAllBytes();
            } catch (IOException e) {
                failure.complete(e);
            }
        };

        open(transport).invoke(request("POST", "script").withBody(stalled())).toFuture();

        assertThat(failure).succeedsWithin(TIMEOUT).matches(TomcatConnectionTests::isTimeout);
    }

    @ParameterizedTest
    @EnumSource
    void aNonBlockingReadOfAStalledBodyTimesOut(Transport transport) {
        protocol.setDisableUploadTimeout(false);
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        application.script = (request, response) -> {
            // It applies to this connection from the end of this method.
            protocol.setConnectionTimeout(50);
            AsyncContext async = request.startAsync();
            async.setTimeout(0);
            request.getInputStream().setReadListener(new ReadListener() {
                @Override
                public void onDataAvailable() throws IOException {
                    while (request.getInputStream().isReady()) {
                        request.getInputStream().read();
                    }
                }

                @Override
                public void onAllDataRead() {}

                @Override
                public void onError(Throwable error) {
                    failure.complete(error);
                    async.complete();
                }
            });
        };

        open(transport).invoke(request("POST", "script").withBody(stalled())).toFuture();

        assertThat(failure).succeedsWithin(TIMEOUT).isInstanceOf(SocketTimeoutException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aGracefulShutdownFinishesCallsInProgressAndRefusesNewOnes(Transport transport) {
        AppChannel channel = open(transport);
        CompletableFuture<AsyncContext> started = new CompletableFuture<>();
        application.script = (request, response) -> started.complete(request.startAsync());
        CompletableFuture<InvokeResponse> call =
                channel.invoke(request("POST", "script")).toFuture();
        assertThat(started).succeedsWithin(TIMEOUT);

        // The steps of Spring Boot.
        connector.pause();
        protocol.closeServerSocketGraceful();

        assertThatExceptionOfType(InlayException.class).isThrownBy(() -> text(channel.invoke(request("POST", "view"))));
        started.join().complete();
        assertThat(call)
                .succeedsWithin(TIMEOUT)
                .extracting(InvokeResponse::status)
                .isEqualTo(200);
    }

    @ParameterizedTest
    @EnumSource
    void theEndOfTomcatFailsCallsInProgress(Transport transport) throws LifecycleException {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        AppChannel channel = open(transport);
        CompletableFuture<Boolean> failed = new CompletableFuture<>();
        application.script = (request, response) -> {
            started.complete(true);
            failed.join();
        };
        CompletableFuture<InvokeResponse> call = channel.invoke(request("POST", "script"))
                .doFinally(signal -> failed.complete(true))
                .toFuture();
        assertThat(started).succeedsWithin(TIMEOUT);

        connector.stop();

        assertThat(call)
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("did not respond to POST /script");
    }

    @Test
    void theEndOfTheEventLoopFailsCallsInProgress() {
        AppChannel channel = open(Transport.MEMORY);
        EventLoop loop = runtimeLoop(channel);
        CompletableFuture<AsyncContext> started = new CompletableFuture<>();
        application.script = (request, response) -> started.complete(request.startAsync());
        CompletableFuture<InvokeResponse> call =
                on(loop, channel.invoke(request("POST", "script"))).toFuture();
        assertThat(started).succeedsWithin(TIMEOUT);

        loops.disposeLater(Duration.ZERO, TIMEOUT).block(TIMEOUT);

        assertThat(call)
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withMessageContaining("closed before the response");
        started.join().complete();
    }

    private static <T> Mono<T> on(EventLoop loop, Mono<T> call) {
        return Mono.<Boolean>create(sink -> loop.execute(() -> sink.success(true)))
                .flatMap(running -> call);
    }

    @Test
    void aResponseCanBeWrittenOnTheEventLoopThatReadsIt() {
        AppChannel channel = open(Transport.MEMORY);
        EventLoop loop = runtimeLoop(channel);
        byte[] bytes = randomBytes(1_000_000);
        CompletableFuture<AsyncContext> started = new CompletableFuture<>();
        application.script = (request, response) -> started.complete(request.startAsync());
        CompletableFuture<byte[]> call =
                body(on(loop, channel.invoke(request("GET", "script")))).toFuture();
        assertThat(started).succeedsWithin(TIMEOUT);

        on(loop, Mono.fromCallable(() -> {
                    started.join().getResponse().getOutputStream().write(bytes);
                    return true;
                }))
                .block(TIMEOUT);
        started.join().complete();

        assertThat(call).succeedsWithin(TIMEOUT).isEqualTo(bytes);
    }

    @Test
    void theThreadsOfTomcatInheritNothingFromACaller() {
        protocol.setMinSpareThreads(1);
        AppChannel channel = open(Transport.MEMORY);
        EventLoop loop = runtimeLoop(channel);
        int callers = 12;
        // Asynchronous requests leave more open connections than threads.
        List<AsyncContext> waiting = new CopyOnWriteArrayList<>();
        application.script = (request, response) -> waiting.add(request.startAsync());
        List<CompletableFuture<byte[]>> opening = new ArrayList<>();
        while (opening.size() < callers) {
            opening.add(body(on(loop, channel.invoke(request("GET", "script")))).toFuture());
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(2)).until(() -> waiting.size() == opening.size());
        }
        for (int i = 0; i < callers; i++) {
            waiting.get(i).complete();
            assertThat(opening.get(i)).succeedsWithin(TIMEOUT);
        }
        InheritableThreadLocal<String> user = new InheritableThreadLocal<>();
        CountDownLatch running = new CountDownLatch(callers);
        application.script = (request, response) -> {
            running.countDown();
            running.await();
            response.getWriter().print(user.get());
        };
        Mono<InvokeResponse> asAlice = Mono.create(sink -> {
            user.set("alice");
            channel.invoke(request("GET", "script")).subscribe(sink::success, sink::error);
            user.remove();
        });

        Flux<String> seen = Flux.range(0, callers)
                .flatMap(number -> body(on(loop, asAlice)), callers)
                .map(body -> new String(body, StandardCharsets.UTF_8));

        assertThat(seen.collectList().block(TIMEOUT)).hasSize(callers).containsOnly("null");
    }

    @Test
    void theTimerOfAClosedConnectionDoesNotKeepItsBuffers() {
        protocol.setProperty("socket.timeoutInterval", Long.toString(10 * TIMEOUT.toMillis()));
        startConnector();

        WeakReference<TomcatSocket> closed = openAndClose();

        await().atMost(TIMEOUT).until(() -> {
            System.gc();
            return closed.get() == null;
        });
    }

    private WeakReference<TomcatSocket> openAndClose() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), connector.getLocalPort());
        TomcatSocket socket =
                new TomcatSocket(endpoint(), new MemoryPipe(), new MemoryPipe(), address, address, ended -> {});
        socket.start();
        socket.close();
        return new WeakReference<>(socket);
    }

    @Test
    void aLimitOfConnectionsKeepsSockets() {
        assertSocketsWith(limited -> limited.setMaxConnections(100));
    }

    @Test
    void anExecutorOfTheApplicationKeepsSockets() {
        assertSocketsWith(custom -> custom.setExecutor(ForkJoinPool.commonPool()));
    }

    @Test
    void aContinuousCheckOfTimeoutsKeepsSockets() {
        assertSocketsWith(eager -> eager.setProperty("socket.timeoutInterval", "0"));
    }

    @ParameterizedTest
    @CsvSource({"10.1.24.0,false", "10.1.25.0,true", "10.1.100.0,true", "11.0.0.0,true", "11.1.0.0,false", "'',false"})
    void onlyTestedVersionsAreCalledInMemory(String version, boolean isTested) {
        assertThat(TomcatConnector.isTested(version)).isEqualTo(isTested);
    }

    /** A method, a field, an overridden method, a class, a superclass, a method for each call, and as the control, nothing. */
    @ParameterizedTest
    @CsvSource({
        "setKeepAliveLeft,true",
        "previousIOException,true",
        "registerWriteInterest,true",
        "net/SocketBufferHandler,true",
        "net/NioChannel,true",
        "isPaused,true",
        "nothingOfTomcat,false"
    })
    void aTomcatThatLacksSomethingKeepsSockets(String name, boolean usesSocket) throws ReflectiveOperationException {
        AppChannel channel = (AppChannel) new Renaming(name)
                .loadClass(LoopbackAppChannel.class.getName())
                .getConstructor(ApplicationWebServer.class, ApplicationContext.class)
                .newInstance(startConnector(), context);

        assertThat(usesSocket(channel)).isEqualTo(usesSocket);
    }

    /** Loads this package as if it had been compiled for a Tomcat in which one name is different. */
    private static final class Renaming extends OverridingClassLoader {

        private final String name;

        Renaming(String name) {
            super(TomcatConnectionTests.class.getClassLoader());
            this.name = name;
        }

        @Override
        protected boolean isEligibleForOverriding(String className) {
            return className.startsWith(TomcatSocket.class.getPackageName())
                    && !className.equals(ApplicationWebServer.class.getName());
        }

        @Override
        protected InputStream openStreamForClass(String className) {
            return getResourceAsStream(className.replace('.', '/') + ".class");
        }

        @Override
        public InputStream getResourceAsStream(String path) {
            try (InputStream original = Objects.requireNonNull(super.getResourceAsStream(path))) {
                // Of the same length, which the class file states.
                String renamed = name.substring(0, name.length() - 1) + "_";
                return new ByteArrayInputStream(new String(original.readAllBytes(), StandardCharsets.ISO_8859_1)
                        .replace(name, renamed)
                        .getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void assertSocketsWith(Consumer<Http11NioProtocol> setting) {
        setting.accept(protocol);

        assertThat(usesSocket(open(Transport.MEMORY))).isTrue();
    }
}
