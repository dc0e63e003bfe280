package dev.inlay.services.mysql;

import dev.inlay.component.Component;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

/** The broker keeps what every broker promises. Each server gets the driver of its vendor. */
class MySqlBrokerKitTests {

    @Nested
    class OnMariaDb extends OnServer {
        OnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class OnMySql extends OnServer {
        OnMySql() {
            super(Vendor.MYSQL);
        }
    }

    abstract static class OnServer extends MessageBrokerKit {

        private final Vendor vendor;
        private final SwitchedAddress address;

        OnServer(Vendor vendor) {
            this.vendor = vendor;
            this.address = new SwitchedAddress(vendor, url -> {
                Component standby = Components.manifest("Broker", url).create(Component.class);
                Calls.await(standby.init().then(standby.close()));
            });
        }

        @AfterEach
        void failBack() throws IOException {
            address.close();
        }

        @Override
        protected Failover plannedFailover() {
            return address;
        }

        @Override
        protected MessageBroker createBroker() {
            return Components.manifest("Broker", vendor.url(address.proxy().port(), address.database()))
                    .create(MessageBroker.class);
        }

        @Override
        protected boolean isolatesFailures() {
            return true;
        }

        @Override
        protected boolean limitsBytes() {
            return true;
        }

        @Override
        protected boolean fillsBatches() {
            return true;
        }

        @Override
        protected boolean limitsConcurrency() {
            return true;
        }
    }
}
