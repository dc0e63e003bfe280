package com.example.checkout;

import com.example.runs.Access;
import com.example.runs.Server;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The {@link TransactionContract} on each server, with JDBC and with JPA. */
@Tag("slow")
class TransactionContractTests {

    @Nested
    class PostgresWithJdbc extends TransactionContract {
        PostgresWithJdbc() {
            super(Server.POSTGRESQL, Access.JDBC);
        }
    }

    @Nested
    class PostgresWithJpa extends TransactionContract {
        PostgresWithJpa() {
            super(Server.POSTGRESQL, Access.JPA);
        }
    }

    @Nested
    class MariaDbWithJdbc extends TransactionContract {
        MariaDbWithJdbc() {
            super(Server.MARIADB, Access.JDBC);
        }
    }

    @Nested
    class MariaDbWithJpa extends TransactionContract {
        MariaDbWithJpa() {
            super(Server.MARIADB, Access.JPA);
        }
    }

    @Nested
    class MySqlWithJdbc extends TransactionContract {
        MySqlWithJdbc() {
            super(Server.MYSQL, Access.JDBC);
        }
    }

    @Nested
    class MySqlWithJpa extends TransactionContract {
        MySqlWithJpa() {
            super(Server.MYSQL, Access.JPA);
        }
    }
}
