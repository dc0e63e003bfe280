package dev.inlay.brokers.faults;

import dev.inlay.testkit.internal.kafka.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class KafkaFaultTests extends BrokerFaults {

    private record Kafka(KafkaServer server) implements Broker {

        @Override
        public int port() {
            return server.securePort();
        }

        @Override
        public void kill() {
            server.kill();
        }

        @Override
        public void start() {
            server.restart();
        }

        @Override
        public void close() {
            server.close();
        }
    }

    @Override
    Broker startBroker(Path data, int proxy) throws IOException {
        return new Kafka(
                KafkaServer.startBehind(proxy, Files.createDirectory(data.resolve("kafka")), "num.partitions=4"));
    }

    @Override
    String component(int proxy) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec:
                  type: pubsub.kafka
                  version: v1
                  initTimeout: 2m
                  metadata:
                  - {name: brokers, value: "127.0.0.1:%d"}
                  - {name: authType, value: none}
                  - {name: initialOffset, value: oldest}
                """.formatted(proxy);
    }
}
