package dev.inlay.benchmarks.invoke;

import dev.inlay.RuntimeOptions;
import dev.inlay.benchmarks.rig.Embedded;
import dev.inlay.benchmarks.rig.HttpApplication;
import dev.inlay.benchmarks.rig.Payloads;
import java.nio.file.Path;
import java.util.List;
import reactor.core.publisher.Mono;

/** The application that is called: it reads an order and returns a short response. */
public final class Orders {

    public static final String APP_ID = "orders";
    public static final String METHOD = "neworder";
    public static final String PATH = "/" + METHOD;
    public static final String RESPONSE = "{\"status\":\"persisted\"}";

    private Orders() {}

    /** On Reactor Netty, on the port in the first argument. */
    static final class OnNetty {

        private OnNetty() {}

        public static void main(String[] arguments) {
            try (HttpApplication unused = start(Integer.parseInt(arguments[0]))) {
                Mono.never().block();
            }
        }

        static HttpApplication start(int port) {
            return new HttpApplication(port, routes -> routes.post(PATH, HttpApplication.json(RESPONSE)));
        }
    }

    /** On the embedded runtime, with the Configuration in the first argument. */
    static final class OnInlay {

        /** The line that it prints when it has started. */
        static final String READY = "ready";

        private OnInlay() {}

        public static void main(String[] arguments) {
            byte[] response = Payloads.utf8(RESPONSE);
            Embedded.serve(
                    Embedded.start(RuntimeOptions.of(APP_ID).withConfigPaths(List.of(Path.of(arguments[0])))),
                    request -> request.body()
                            .toBytes(RuntimeOptions.DEFAULT_MAX_BODY_SIZE)
                            .map(order -> Embedded.response(request.method().equals(METHOD) ? 200 : 404, response)));
            System.out.println(READY);
            Mono.never().block();
        }
    }
}
