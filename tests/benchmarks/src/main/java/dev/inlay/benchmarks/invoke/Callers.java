package dev.inlay.benchmarks.invoke;

import dev.inlay.RuntimeOptions;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.rig.Embedded;
import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.Payloads;
import dev.inlay.invoke.InvokeClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import reactor.core.publisher.Mono;

/** The drivers that call {@link Orders}. */
final class Callers {

    private Callers() {}

    /** Returns the works of a caller, given how it posts a body. */
    static Map<String, Operation> operations(Function<byte[], Mono<?>> post) {
        byte[] small = Payloads.order(Payloads.SMALL);
        byte[] large = Payloads.order(Payloads.LARGE);
        return Map.of(
                InvokeBenchmark.SMALL, () -> post.apply(small),
                InvokeBenchmark.LARGE, () -> post.apply(large),
                InvokeBenchmark.SERVLET, () -> post.apply(small),
                InvokeBenchmark.SECURE, () -> post.apply(small));
    }

    private static void serve(String[] arguments, InvokeClient client) {
        Driver.serve(arguments, operations(order -> client.post(Orders.APP_ID, Orders.PATH, order, byte[].class)));
    }

    /** Reactor Netty's client, to the port in the first argument. */
    static final class Direct {

        private Direct() {}

        public static void main(String[] arguments) {
            HttpApiClient client = new HttpApiClient(Integer.parseInt(arguments[0]));
            Driver.serve(arguments, operations(order -> client.post(Orders.PATH, order)));
        }
    }

    /** The embedded runtime, with the Configuration in the first argument. */
    static final class OnInlay {

        private OnInlay() {}

        public static void main(String[] arguments) {
            RuntimeOptions options = RuntimeOptions.of("caller").withConfigPaths(List.of(Path.of(arguments[0])));
            serve(arguments, Embedded.start(options).client(InvokeClient.class));
        }
    }

    /** An application with the starter. The arguments are its properties. */
    @EnableAutoConfiguration
    static class WithStarter {

        public static void main(String[] arguments) {
            SpringApplication application = new SpringApplication(WithStarter.class);
            application.setWebApplicationType(WebApplicationType.NONE);
            serve(arguments, application.run(arguments).getBean(InvokeClient.class));
        }
    }
}
