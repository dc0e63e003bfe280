package dev.inlay.brokers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.util.FileSystemUtils;

/** Gives all test classes the same {@link RabbitServer}, because a start takes seconds. They need topics of their own. */
final class SharedRabbit implements BeforeAllCallback, ParameterResolver {

    private record Running(RabbitServer server, Path folder) implements ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws IOException {
            server.close();
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    /** Here the lack of a server skips the tests; in the resolution of a parameter it would fail them. */
    @Override
    public void beforeAll(ExtensionContext context) {
        server(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RabbitServer.class;
    }

    @Override
    public RabbitServer resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return server(context);
    }

    private static RabbitServer server(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(Running.class, key -> start(), Running.class)
                .server();
    }

    private static Running start() {
        try {
            Path folder = Files.createTempDirectory("rabbitmq");
            return new Running(RabbitServer.start(folder), folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
