package dev.inlay.services.mysql;

import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import org.junit.jupiter.api.Nested;

class MySqlDifferencesTests {

    @Nested
    class OnMariaDb extends DifferenceCases {
        OnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class OnMySql extends DifferenceCases {
        OnMySql() {
            super(Vendor.MYSQL);
        }
    }
}
