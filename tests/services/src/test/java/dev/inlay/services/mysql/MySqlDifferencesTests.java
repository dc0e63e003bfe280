package dev.inlay.services.mysql;

import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import org.junit.jupiter.api.Nested;

class MySqlDifferencesTests {

    @Nested
    class ServerOfMariaDb extends ServerCases {
        ServerOfMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class ServerOfMySql extends ServerCases {
        ServerOfMySql() {
            super(Vendor.MYSQL);
        }
    }

    @Nested
    class TransactionsOnMariaDb extends TransactionCases {
        TransactionsOnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class TransactionsOnMySql extends TransactionCases {
        TransactionsOnMySql() {
            super(Vendor.MYSQL);
        }
    }
}
