package dev.inlay.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.testkit.process.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

class StartOrderTests {

    private final List<Boolean> readyDuringStart = new ArrayList<>();

    /** A role that has no unmet condition, but does not listen yet. */
    private final class StartingRole implements SmartLifecycle {

        private final ProcessReadiness readiness;

        StartingRole(ProcessReadiness readiness) {
            this.readiness = readiness;
        }

        @Override
        public void start() {
            readyDuringStart.add(readiness.isReady());
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }

        @Override
        public int getPhase() {
            return ProcessPhases.ROLES;
        }
    }

    @Test
    void theProcessIsNotReadyBeforeEveryRoleHasStarted() throws Exception {
        CommandLine line = CommandLine.read(
                Set.of(Role.SCHEDULER),
                List.of(
                        "--role=scheduler",
                        "--healthz-listen-address=127.0.0.1",
                        "--healthz-port=" + FreePorts.find(),
                        "--enable-metrics=false"));
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(ControlPlaneConfiguration.class);
            context.registerBean(CommandLine.class, () -> line);
            context.registerBean(EnvironmentVariables.class, () -> name -> null);
            context.registerBean(StartingRole.class, () -> new StartingRole(context.getBean(ProcessReadiness.class)));
            context.refresh();

            assertThat(readyDuringStart).containsExactly(false);
            assertThat(context.getBean(ProcessReadiness.class).isReady()).isTrue();
        }
    }
}
