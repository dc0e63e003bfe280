package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import brave.handler.MutableSpan;
import dev.inlay.InlayRuntime;
import dev.inlay.error.InlayException;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.invoke.InvokeException;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.spring.apps.ActuatorClient;
import dev.inlay.spring.apps.CallerApplication.Callee;
import dev.inlay.spring.apps.CallerApplication.CustomClient;
import dev.inlay.spring.apps.CallerApplication.ServletCallee;
import dev.inlay.spring.apps.PendingResponse;
import dev.inlay.spring.apps.ReadinessLog;
import dev.inlay.spring.apps.SpanLog;
import dev.inlay.spring.apps.TestApplications;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import dev.inlay.testkit.internal.redis.TestCertificate;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;

/** Applications with the starter call each other, and provide health, metrics and traces. */
@ExtendWith(TestApplications.Provider.class)
class StarterIntegrationTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final TestApplications applications;
    private final InvokeClient invoke;

    StarterIntegrationTests(TestApplications applications) {
        this.applications = applications;
        this.invoke = applications.caller().getBean(InvokeClient.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void applicationsCallEachOtherByAppId(String appId) {
        String response = invoke.post(appId, "/echo", "hello", String.class).block(LIMIT);

        assertThat(response).isEqualTo("echo of hello");
        assertThatExceptionOfType(InvokeException.class)
                .isThrownBy(
                        () -> invoke.get(appId, "/nothing-here", String.class).block(LIMIT))
                .satisfies(error -> assertThat(error.status()).isEqualTo(404));
    }

    @Test
    void anAnnotatedInterfaceBecomesAClientOfAnotherApplication() {
        Callee callee = applications.caller().getBean(Callee.class.getName(), Callee.class);

        assertThat(callee.echo("hi").block(LIMIT)).isEqualTo("echo of hi");
        assertThat(callee.echoAndWait("hi")).isEqualTo("echo of hi");
        assertThat(callee.json(Map.of("a", 1)).block(LIMIT)).isEqualTo(Map.of("a", 1));
    }

    @Test
    void noClientIsCreatedForAnInterfaceThatTheApplicationImplements() {
        assertThat(applications.caller().getBean(CustomClient.class).echo("hi")).isEqualTo("custom response to hi");
    }

    @Test
    void clientsOfInterfacesCanBeCreatedByTheApplication() {
        Callee callee =
                applications.caller().getBean(InvokeExchangeClients.class).create(Callee.class);

        assertThat(callee.echo("hi").block(LIMIT)).isEqualTo("echo of hi");
    }

    @Test
    void aWebClientSendsRequestsToApplicationsAndToOtherHosts() {
        WebClient client = applications.caller().getBean(WebClient.class);
        String port = applications.reactive().getEnvironment().getProperty("local.server.port");

        for (String base : List.of("inlay://callee", "http://127.0.0.1:" + port)) {
            String response = client.post()
                    .uri(base + "/echo")
                    .bodyValue("hi")
                    .retrieve()
                    .bodyToMono(String.class)
                    .block(LIMIT);
            assertThat(response).as(base).isEqualTo("echo of hi");
        }
    }

    @Test
    void theErrorForAnUnknownAppIdListsTheAvailableApplications() {
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> invoke.get("unknown", "/", String.class).block(LIMIT))
                .withMessageContaining("unknown")
                .withMessageContaining("servlet-callee");
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void theHealthEndpointIncludesEachComponent(String appId) {
        actuator(appId)
                .get(200, "/health/inlay")
                .jsonPath("$.status")
                .isEqualTo("UP")
                .jsonPath("$.components.statestore.status")
                .isEqualTo("UP")
                .jsonPath("$.components.statestore.details.component")
                .isEqualTo("statestore (state.sqlite/v1)")
                .jsonPath("$.components['nameresolution.sqlite'].status")
                .isEqualTo("UP");
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void anApplicationIsReadyOnlyAfterTheRuntimeAcceptsCalls(String appId) {
        actuator(appId).get(200, "/health/readiness");
        assertThat(application(appId).getBean(InlayRuntime.class).isReady()).isTrue();
        assertThat(application(appId).getBean(ReadinessLog.class).entries())
                .containsExactly("started: not serving", "ACCEPTING_TRAFFIC: serving");
    }

    @Test
    void anApplicationWithoutAWebServerBecomesReady() {
        assertThat(applications.caller().getBean(ApplicationAvailability.class).getReadinessState())
                .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(applications.caller().getBean(InlayRuntime.class).isReady()).isTrue();
        assertThat(applications.caller().getBean(InlayRuntime.class).internalAddress())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void aCallBelongsToTheTraceOfItsCaller(String appId) {
        Observation business =
                Observation.start("business", applications.caller().getBean(ObservationRegistry.class));
        String traceparent = invoke.get(appId, "/traceparent", String.class)
                .contextWrite(context -> context.put(ObservationThreadLocalAccessor.KEY, business))
                .block(LIMIT);
        business.stop();
        String traceId = String.valueOf(traceparent).split("-")[1];

        MutableSpan root = span(applications.caller(), traceId, "business");
        MutableSpan client = span(applications.caller(), traceId, "CallLocal/" + appId + "/traceparent");
        MutableSpan server = span(application(appId), traceId, "CallLocal/" + appId + "/traceparent");
        MutableSpan controller = span(application(appId), traceId, "http get /traceparent");
        assertThat(client.parentId()).isEqualTo(root.id());
        assertThat(server.parentId()).isEqualTo(client.id());
        assertThat(controller.parentId()).isEqualTo(server.id());
        await("the spans to be reported")
                .atMost(LIMIT)
                .untilAsserted(() -> assertThat(applications.zipkin().reports())
                        .anySatisfy(report -> assertThat(report).contains(traceId, client.id()))
                        .anySatisfy(report -> assertThat(report).contains(traceId, controller.id())));
    }

    @Test
    void anActiveCallCompletesWhenTheCalledApplicationShutsDown() throws Exception {
        ConfigurableApplicationContext stopping = applications.start("stopping");
        InlayRuntime runtime = stopping.getBean(InlayRuntime.class);
        PendingResponse pending = stopping.getBean(PendingResponse.class);
        CompletableFuture<String> response =
                invoke.get("stopping", "/slow", String.class).toFuture();
        pending.requested().block(LIMIT);

        CompletableFuture<Void> closed = CompletableFuture.runAsync(stopping::close);
        await("serving to stop").atMost(LIMIT).until(() -> runtime.internalAddress() == null);
        assertThat(response).isNotDone();
        pending.complete("finished");

        assertThat(response.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("finished");
        closed.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> invoke.get("stopping", "/slow", String.class).block(LIMIT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void springsHttpMetricsContainThePathAndTheOutcomeOfCalls(String appId) {
        Class<? extends Callee> type = appId.equals("callee") ? Callee.class : ServletCallee.class;
        Callee callee =
                applications.caller().getBean(InvokeExchangeClients.class).create(type);
        callee.json(Map.of("a", 1)).block(LIMIT);
        applications
                .caller()
                .getBean(WebClient.class)
                .post()
                .uri("inlay://" + appId + "/echo")
                .bodyValue("hi")
                .retrieve()
                .bodyToMono(String.class)
                .block(LIMIT);

        for (String uri : List.of("/json", "/echo")) {
            assertThat(meters(applications.caller(), "http.client.requests", appId, uri))
                    .isNotEmpty()
                    .allMatch("SUCCESS 200"::equals);
            await("the metrics of the called application")
                    .atMost(LIMIT)
                    .untilAsserted(() -> assertThat(meters(application(appId), "http.server.requests", null, uri))
                            .containsExactly("SUCCESS 200"));
        }
        assertThat(applications.caller().getBean(MeterRegistry.class).getMeters())
                .noneMatch(meter -> String.valueOf(meter.getId().getTag("uri")).contains("inlay:"));
    }

    private static List<String> meters(
            ConfigurableApplicationContext application, String name, @Nullable String clientName, String uri) {
        return application.getBean(MeterRegistry.class).find(name).tag("uri", uri).meters().stream()
                .map(Meter::getId)
                .filter(id -> clientName == null || clientName.equals(id.getTag("client.name")))
                .map(id -> id.getTag("outcome") + " " + id.getTag("status"))
                .toList();
    }

    @Test
    void aServletApplicationIsCalledAtItsConfiguredAddressWithTls(@TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.create();
        try (ConfigurableApplicationContext secure = applications.startServlet(
                "secure",
                "--server.address=" + secondLoopbackAddress(),
                "--server.ssl.certificate=" + Files.writeString(folder.resolve("tls.crt"), certificate.certificate()),
                "--server.ssl.certificate-private-key="
                        + Files.writeString(folder.resolve("tls.key"), certificate.key()))) {
            assertThat(secure.isRunning()).isTrue();
            assertThat(invoke.post("secure", "/echo", "hello", String.class).block(LIMIT))
                    .isEqualTo("echo of hello");
        }
    }

    @Test
    void anApplicationWithLazyInitializationCanBeCalled() {
        try (ConfigurableApplicationContext lazy =
                applications.startServlet("lazy", "--spring.main.lazy-initialization=true")) {
            assertThat(lazy.isRunning()).isTrue();
            assertThat(invoke.post("lazy", "/echo", "hello", String.class).block(LIMIT))
                    .isEqualTo("echo of hello");
        }
    }

    /** Returns 127.0.0.2, or 127.0.0.1 on operating systems that support only one loopback address. */
    private static String secondLoopbackAddress() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2"))) {
            return probe.getInetAddress().getHostAddress();
        } catch (IOException unsupported) {
            return "127.0.0.1";
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void otherApplicationsCannotCallManagementEndpoints(String appId) {
        actuator(appId).get(200, "/env");

        for (String path :
                List.of("/actuator/env", "/actuator", "actuator;a=b/env", "/%61ctuator/env", "/a/../actuator/env")) {
            assertThatExceptionOfType(InvokeException.class)
                    .as(path)
                    .isThrownBy(() -> invoke.get(appId, path, String.class).block(LIMIT))
                    .satisfies(error -> assertThat(error.status()).isEqualTo(404));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"callee", "servlet-callee"})
    void managementEndpointsCannotBeCalledThroughTheInternalPort(String appId) {
        PeerAddress address = Objects.requireNonNull(
                application(appId).getBean(InlayRuntime.class).internalAddress());
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .build();
        try {
            for (String path : List.of("actuator/env", "%61ctuator/env", "a/%2e%2e/actuator/env", "actuator%2Fenv")) {
                InternalInvokeResponse response = ServiceInvocationGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .callLocal(InternalInvokeRequest.newBuilder()
                                .setMessage(CommonProtos.InvokeRequest.newBuilder()
                                        .setMethod(path)
                                        .setHttpExtension(CommonProtos.HTTPExtension.newBuilder()
                                                .setVerb(CommonProtos.HTTPExtension.Verb.GET)))
                                .build());
                assertThat(response.getStatus().getCode()).as(path).isEqualTo(404);
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static MutableSpan span(ConfigurableApplicationContext application, String traceId, String name) {
        return await("the span " + name)
                .atMost(LIMIT)
                .until(
                        () -> application.getBean(SpanLog.class).ofTrace(traceId).stream()
                                .filter(span -> name.equals(span.name()))
                                .toList(),
                        spans -> spans.size() == 1)
                .get(0);
    }

    private ActuatorClient actuator(String appId) {
        return new ActuatorClient(application(appId));
    }

    private ConfigurableApplicationContext application(String appId) {
        return appId.equals("callee") ? applications.reactive() : applications.servlet();
    }
}
