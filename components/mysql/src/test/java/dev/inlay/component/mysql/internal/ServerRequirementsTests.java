package dev.inlay.component.mysql.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerRequirementsTests {

    private static String refusal(String variables) {
        return ServerRequirements.refusal(Stream.of(variables.split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    @ParameterizedTest
    @CsvSource({
        "version=5.7.44-log, cannot skip locked rows",
        "version=10.5.27-MariaDB, cannot skip locked rows",
        "version=5.5.5-10.4.1-MariaDB, cannot skip locked rows",
        "version=8.0.11-TiDB-v8.5.0, is TiDB",
        "version=10.11.6-MariaDB wsrep_on=ON wsrep_provider=libgalera_smm.so, Galera",
        "version=8.4.2 group_replication_group_name=a group_replication_single_primary_mode=OFF, multi-primary",
        "version=8.4.2 log_bin=ON binlog_format=STATEMENT, binlog_format",
        "version=8.4.2 innodb_page_size=8192, innodb_page_size"
    })
    void aServerThatCannotKeepTheGuaranteesIsRefusedWithTheReason(String variables, String reason) {
        assertThat(refusal(variables)).contains(reason, "(expected: ");
    }

    @ParameterizedTest
    @CsvSource({
        "version=8.0.17 log_bin=OFF binlog_format=STATEMENT",
        "version=26.7.0 innodb_page_size=16384",
        "version=8.0.mysql_aurora.3.08.0",
        "version=10.6.0-MariaDB wsrep_on=OFF wsrep_provider=none",
        "version=12.0.2-MariaDB log_bin=ON binlog_format=MIXED",
        "version=8.4.2 group_replication_group_name=a group_replication_single_primary_mode=ON"
    })
    void aServerWithOnePrimaryIsAccepted(String variables) {
        assertThat(refusal(variables)).isNull();
    }
}
