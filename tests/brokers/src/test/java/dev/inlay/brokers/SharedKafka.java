package dev.inlay.brokers;

import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.util.FileSystemUtils;

/** Gives test classes the same {@link KafkaServer}, because a start takes seconds. They need topics of their own. */
final class SharedKafka implements ParameterResolver {

    /** The secure listener asks for a password. */
    private static final String[] SETTINGS = {
        "num.partitions=3",
        "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:SASL_PLAINTEXT",
        "sasl.enabled.mechanisms=PLAIN",
        "listener.name.secure.plain.sasl.jaas.config="
                + "org.apache.kafka.common.security.plain.PlainLoginModule required user_shop=\"secret\";"
    };

    private record Running(KafkaServer server, Path folder) implements ExtensionContext.Store.CloseableResource {
        @Override
        public void close() throws IOException {
            server.close();
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == KafkaServer.class;
    }

    @Override
    public KafkaServer resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return server(context);
    }

    private static KafkaServer server(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(Running.class, key -> start(), Running.class)
                .server();
    }

    private static Running start() {
        try {
            Path folder = Files.createTempDirectory("kafka");
            return new Running(KafkaServer.start(folder, SETTINGS), folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
