package dev.inlay.cli.run;

import dev.inlay.cli.internal.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what would keep {@code inlay run} from starting the applications of a template, without starting them. */
public final class TemplateCheck {

    private TemplateCheck() {}

    /** The template in a folder, if there is one. */
    public static Optional<Path> find(Path folder) {
        return TemplateReader.find(folder);
    }

    /**
     * Returns the problems of a template, of the manifests for its applications, and of the services that they name.
     *
     * @param file the template, or a folder with one
     */
    public static List<String> problems(Path file, Map<String, String> environment) {
        return problems(file, environment, SidecarPlanner.ofProcess());
    }

    static List<String> problems(Path file, Map<String, String> environment, SidecarPlanner sidecars) {
        List<String> problems = new ArrayList<>();
        try {
            RunTemplate template = TemplateReader.readFile(file, warning -> problems.add(warning.toString()));
            if (sidecars.hasProgram()) {
                // The sidecar reads the manifests as the starter does.
                template.apps().forEach(app -> app.put(Setting.SIDECAR, "true", ""));
            }
            Planner planner = new Planner(environment, new LocalPorts(), () -> "", sidecars);
            List<AppPlan> checks = planner.planAll(template).stream()
                    .flatMap(plan -> Stream.ofNullable(plan.sidecar()))
                    .toList();
            planner.warnings().forEach(warning -> problems.add(warning.toString()));
            for (AppPlan sidecar : checks) {
                addUnreachable(sidecar.command(), "placement", LocalServices.PLACEMENT_PORT, problems);
                addUnreachable(sidecar.command(), "scheduler", LocalServices.SCHEDULER_PORT, problems);
            }
            problems.addAll(problemsOfManifests(checks));
        } catch (InvalidRunException e) {
            e.errors().forEach(error -> problems.add(error.toString()));
        } catch (IOException e) {
            problems.add("The manifests cannot be checked: " + e.getMessage());
        }
        return problems.stream().distinct().toList();
    }

    private static void addUnreachable(List<String> flags, String service, int defaultPort, List<String> problems) {
        String flag = "--" + service + "-host-address=";
        flags.stream()
                .filter(value -> value.startsWith(flag) && !value.equals(flag + "local"))
                .map(value -> value.substring(flag.length()))
                .filter(addresses -> !LocalServices.isDefault(addresses, defaultPort))
                .flatMap(addresses -> Stream.of(addresses.split(",")))
                .filter(address -> !LocalPorts.isListening(address))
                .forEach(address -> problems.add("The " + service + " service at " + address
                        + " does not answer (expected: host:port of a running service, or no address)"));
    }

    /** Starts a sidecar for each application at the same time, which only checks its manifests. */
    private static List<String> problemsOfManifests(List<AppPlan> sidecars) throws IOException {
        if (!sidecars.isEmpty() && !Checkout.ofProcess().build(List.of(Checkout.SIDECAR))) {
            throw new IOException("the build of the sidecar has failed");
        }
        List<Process> checks = new ArrayList<>();
        for (AppPlan sidecar : sidecars) {
            List<String> command = new ArrayList<>(sidecar.command());
            command.add("--check");
            checks.add(AppStarter.processBuilder(sidecar.withCommand(command)).start());
        }
        List<String> problems = new ArrayList<>();
        for (Process check : checks) {
            new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(problems::add);
        }
        return problems;
    }
}
