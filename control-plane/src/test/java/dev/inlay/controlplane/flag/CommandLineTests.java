package dev.inlay.controlplane.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.process.internal.flag.Flag;
import dev.inlay.process.internal.flag.InvalidFlagException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandLineTests {

    private static CommandLine read(String... arguments) throws InvalidFlagException {
        List<String> all = List.of(arguments);
        return CommandLine.read(CommandLine.roles(all).orElseThrow(), all);
    }

    @Test
    void oneRoleAcceptsTheFlagsOfItsDaprProgram() throws Exception {
        CommandLine line = read("--role", "sentry", "--port", "6001", "-trust-domain=cluster.local");

        assertThat(line.roles()).containsExactly(Role.SENTRY);
        assertThat(line.port(Role.SENTRY)).isEqualTo(6001);
        assertThat(line.flags(Role.SENTRY).text("trust-domain")).isEqualTo("cluster.local");
    }

    @Test
    void eachOfSeveralRolesHasItsOwnPortFlag() throws Exception {
        CommandLine line = read("--role=operator,sentry,injector", "--sentry-port", "6001", "--mode", "kubernetes");

        assertThat(line.roles()).containsExactly(Role.SENTRY, Role.OPERATOR, Role.INJECTOR);
        assertThat(line.port(Role.SENTRY)).isEqualTo(6001);
        assertThat(line.port(Role.OPERATOR)).isEqualTo(6500);
        assertThat(line.port(Role.INJECTOR)).isEqualTo(4000);
        assertThatThrownBy(() -> read("--role=operator,sentry", "--port", "1"))
                .isInstanceOf(InvalidFlagException.class)
                .hasMessage("unknown flag: --port");
    }

    @Test
    void anUnknownOrMissingRoleIsRejected() {
        assertThat(CommandLine.roles(List.of("--role", "sentry,gardener"))).isEmpty();
        assertThat(CommandLine.roles(List.of("--port", "1"))).isEmpty();
    }

    @Test
    void flagsOfAnotherRoleAreRejected() {
        assertThatThrownBy(() -> read("--role", "injector", "--trust-domain", "x"))
                .isInstanceOf(InvalidFlagException.class)
                .hasMessage("unknown flag: --trust-domain");
    }

    @Test
    void aFlagMeansTheSameInAllRoles() {
        Map<String, Flag> known = new HashMap<>();
        for (Role role : Role.values()) {
            for (Flag flag : role.flags()) {
                Flag other = known.putIfAbsent(flag.name(), flag);
                if (other != null && !CommandLine.PREFIXED_FLAGS.contains(flag.name())) {
                    assertThat(flag.type()).isEqualTo(other.type());
                    assertThat(flag.defaultText()).isEqualTo(other.defaultText());
                }
            }
        }
    }
}
