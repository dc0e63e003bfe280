package dev.inlay.brokers.faults;

import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** One instance of the group is active at a time, since Redis Streams have no partitions that would keep an order. */
class RedisFaultTests extends BrokerFaults {

    private static final class Redis implements Broker {

        private final int port = FreePorts.find();
        private final Path data;
        private EmbeddedRedis server;

        Redis(Path data) throws IOException {
            this.data = data;
            this.server = run();
        }

        private EmbeddedRedis run() throws IOException {
            // By default, Redis replies up to two seconds before it writes when the disk is slow.
            return EmbeddedRedis.start(port, "appendonly yes", "appendfsync always", "dir " + data);
        }

        @Override
        public int port() {
            return port;
        }

        @Override
        public void kill() throws IOException {
            server.kill();
        }

        @Override
        public void start() throws IOException {
            server.close();
            server = run();
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    @Override
    Broker startBroker(Path data, int proxy) throws IOException {
        return new Redis(Files.createDirectory(data.resolve("redis")));
    }

    @Override
    String component(int proxy) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec:
                  type: pubsub.redis
                  version: v1
                  initTimeout: 2m
                  metadata:
                  - {name: redisHost, value: "127.0.0.1:%d"}
                  - {name: singleActiveConsumer, value: "true"}
                  - {name: processingTimeout, value: 3s}
                  - {name: redeliverInterval, value: 1s}
                """.formatted(proxy);
    }
}
