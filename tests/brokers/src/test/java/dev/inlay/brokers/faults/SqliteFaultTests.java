package dev.inlay.brokers.faults;

import java.nio.file.Path;

/** The file has no server; only the applications are killed. */
class SqliteFaultTests extends BrokerFaults {

    @Override
    Broker startBroker(Path data, int proxy) {
        return new Broker() {
            @Override
            public int port() {
                return proxy;
            }

            @Override
            public void kill() {}

            @Override
            public void start() {}

            @Override
            public void close() {}
        };
    }

    @Override
    String component(int proxy) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: pubsub}
                spec:
                  type: pubsub.sqlite
                  version: v1
                  initTimeout: 2m
                  metadata:
                  - {name: connectionString, value: %s}
                  - {name: processingTimeout, value: 3s}
                """.formatted(folder.resolve("events.db"));
    }
}
