package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerServer;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.MethodPath;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.spring.internal.serving.HandlerAppChannel;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.reactive.function.server.HandlerFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.yaml.snakeyaml.Yaml;
import reactor.netty.resources.LoopResources;

/**
 * Access control cannot be bypassed by a path that the web server decodes or normalizes in another way than the access
 * control list.
 */
class AccessControlBypassTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final SpiffeId SHOP = new SpiffeId("public", "default", "shop");

    /** Paths that a web server may treat as /admin/users. */
    private static final List<String> DISGUISED_PATHS = List.of(
            "admin;x/users",
            "admin;x=1;y/users;z",
            "admin%3Bx/users",
            "admin;x%2Fy/users",
            ";x/admin/users",
            "public/..;/admin/users",
            "public/..;x=1/admin/users",
            "public/%2e%2e;/admin/users",
            "public/..%3B/admin/users",
            "public/.;/..;/admin/users",
            "public/;/..;/..;/admin/users",
            "public;/..;/admin/users",
            "public%2F..%2Fadmin%2Fusers",
            "public\\..\\admin\\users",
            "public/..%5Cadmin/users",
            "%61dmin/users",
            "%2561dmin/users",
            "admin/users%3Fx",
            "admin%23/users",
            "ADMIN/users",
            "public//../admin//users",
            "public/../admin/users/");

    private final Set<String> calledHandlers = ConcurrentHashMap.newKeySet();
    private final LoopResources loops = LoopResources.create("access", 1, true);
    private final List<Runnable> closers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
        loops.disposeLater(Duration.ZERO, TIMEOUT).block(TIMEOUT);
    }

    @Test
    void deniedPathsCannotBeCalledInWebFlux() {
        verifyDeniedPaths(webFlux());
    }

    @Test
    void deniedPathsCannotBeCalledInAServletContainer() throws Exception {
        verifyDeniedPaths(tomcat());
    }

    private void verifyDeniedPaths(AppChannel application) {
        String onlyPublic = """
                {defaultAction: deny, policies: [{appId: shop, namespace: default, trustDomain: public, operations: [
                  {name: /public/**, httpVerb: ["*"], action: allow}]}]}""";
        String noAdmin = """
                {defaultAction: deny, policies: [{appId: shop, namespace: default, trustDomain: public,
                  defaultAction: allow, operations: [{name: /admin/**, httpVerb: ["*"], action: deny}]}]}""";
        for (String policy : List.of(onlyPublic, noAdmin)) {
            ServiceInvocationGrpc.ServiceInvocationBlockingStub callee = serve(application, policy);
            for (String path : DISGUISED_PATHS) {
                call(callee, path); // as sent for clients of the gRPC API
                call(callee, MethodPath.of(path).toPeerFormat()); // as sent for clients of the HTTP API
                assertThat(calledHandlers).as("%s under %s", path, policy).doesNotContain("admin");
            }
            call(callee, "public/list;v=1");
            assertThat(calledHandlers).containsExactly("public");
            calledHandlers.clear();
        }
    }

    private static void call(ServiceInvocationGrpc.ServiceInvocationBlockingStub callee, String method) {
        try {
            callee.callLocal(InternalInvokeRequest.newBuilder()
                    .setMessage(CommonProtos.InvokeRequest.newBuilder()
                            .setMethod(method)
                            .setHttpExtension(CommonProtos.HTTPExtension.newBuilder()
                                    .setVerb(CommonProtos.HTTPExtension.Verb.GET)))
                    .build());
        } catch (StatusRuntimeException rejected) {
            // The tests check which handlers were called, not the response.
        }
    }

    private ServiceInvocationGrpc.ServiceInvocationBlockingStub serve(AppChannel application, String policy) {
        List<Fault> faults = new ArrayList<>();
        AccessControl access = AccessControl.of(
                new ConfigurationManifest(
                        new Yaml().load("accessControl: " + policy), ResourceSource.of("config.yaml"), null, List.of()),
                true,
                faults);
        assertThat(faults).isEmpty();
        PeerServer server = new PeerServer(
                new AppIdentity("callee", ""),
                new InetSocketAddress("127.0.0.1", 0),
                () -> application,
                loops,
                PeerCredentials.plaintext(),
                1 << 20,
                (caller, operation, verb) -> access.isAllowed(SHOP, operation, verb),
                Telemetry.none(),
                TimeSource.system(),
                null);
        int port = Objects.requireNonNull(server.start().block(TIMEOUT));
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        closers.add(0, channel::shutdownNow);
        closers.add(() -> server.stop(Duration.ZERO).block(TIMEOUT));
        return ServiceInvocationGrpc.newBlockingStub(channel);
    }

    private AppChannel webFlux() {
        return new HandlerAppChannel(RouterFunctions.toHttpHandler(RouterFunctions.route()
                .GET("/admin/users", recordCall("admin"))
                .GET("/public/**", recordCall("public"))
                .build()));
    }

    private HandlerFunction<ServerResponse> recordCall(String name) {
        return request -> {
            calledHandlers.add(name);
            return ServerResponse.ok().build();
        };
    }

    private AppChannel tomcat() throws Exception {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setHostname("127.0.0.1");
        tomcat.setPort(0);
        Context context = tomcat.addContext("", folder.toString());
        for (String name : List.of("admin", "public")) {
            Tomcat.addServlet(context, name, new RecordingServlet(name));
            context.addServletMappingDecoded("/" + name + "/*", name);
        }
        tomcat.getConnector();
        tomcat.start();
        HttpAppChannel channel = new HttpAppChannel(
                () -> URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort()));
        closers.add(() -> {
            channel.close().block(TIMEOUT);
            stop(tomcat);
        });
        return channel;
    }

    private static void stop(Tomcat tomcat) {
        try {
            tomcat.stop();
            tomcat.destroy();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private final class RecordingServlet extends HttpServlet {

        private final String name;

        RecordingServlet(String name) {
            this.name = name;
        }

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            calledHandlers.add(name);
        }
    }
}
