package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.process.internal.flag.InvalidFlagException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class SchedulerOptionsTests {

    @TempDir
    Path folder;

    private SchedulerOptions read(Map<String, String> environment, String... flags) throws InvalidFlagException {
        List<String> arguments = new ArrayList<>(List.of("--role=scheduler"));
        arguments.addAll(List.of(flags));
        return SchedulerOptions.of(CommandLine.read(Set.of(Role.SCHEDULER), arguments), environment::get);
    }

    @Test
    void keepsJobsInAFileOfTheDataFolder() throws InvalidFlagException {
        Path data = folder.resolve("new/folder");

        assertThat(read(Map.of(), "--etcd-data-dir=" + data).databaseUrl())
                .isEqualTo("jdbc:sqlite:" + data.resolve("scheduler.db"));
        assertThat(data).isDirectory();
    }

    @Test
    void takesTheDatabaseFromAFlagOrFromVariables() throws InvalidFlagException {
        Map<String, String> variables = Map.of(
                "DATABASE_URL", "jdbc:postgresql://a/b", "DATABASE_USERNAME", "inlay", "DATABASE_PASSWORD", "secret");

        SchedulerOptions options = read(variables);

        assertThat(options.databaseUrl()).isEqualTo("jdbc:postgresql://a/b");
        assertThat(options.credentials()).containsEntry("user", "inlay").containsEntry("password", "secret");
        assertThat(options.toString()).doesNotContain("secret");
        assertThat(read(variables, "--database-url=jdbc:postgresql://c/d").databaseUrl())
                .isEqualTo("jdbc:postgresql://c/d");
    }

    @Test
    void refusesToReplaceThePlacementService() {
        assertThatExceptionOfType(RoleStartException.class)
                .isThrownBy(() -> read(Map.of(), "--placement-enabled=true"))
                .withMessageContaining("a placement service");
    }

    @Test
    void doesNotIgnoreAnEtcdOfTheUser() {
        for (String flag : List.of("--etcd-embed=false", "--etcd-client-endpoints=etcd:2379")) {
            assertThatExceptionOfType(RoleStartException.class)
                    .isThrownBy(() -> read(Map.of(), flag))
                    .withMessageContaining("not in etcd")
                    .withMessageContaining("--database-url");
        }
    }

    @Test
    void namesTheAddressByWhichApplicationsReachIt() throws InvalidFlagException {
        String data = "--etcd-data-dir=" + folder;

        assertThat(read(Map.of("DAPR_HOST_IP", "10.0.0.7", "INLAY_CONTAINER", "true"), data)
                        .address())
                .isEqualTo("10.0.0.7:50006");
        assertThat(read(Map.of("DAPR_HOST_IP", "fd00::7"), data, "--listen-address=::")
                        .address())
                .isEqualTo("[fd00::7]:50006");
        assertThat(read(Map.of(), data, "--port=1234").address()).isEqualTo("127.0.0.1:1234");
        assertThat(read(Map.of(), data, "--override-broadcast-host-port=localhost:50006")
                        .address())
                .isEqualTo("localhost:50006");
    }
}
