package dev.inlay.cli.run;

import dev.inlay.cli.terminal.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the plans of applications from their settings, and validates as much as possible before the first application starts. Reports
 * all errors of all applications together.
 */
final class Planner {

    private final Map<String, String> inherited;
    private final Supplier<String> randomAppId;
    private final SidecarPlanner sidecars;
    private final List<InputError> errors = new ArrayList<>();
    private final List<InputError> warnings = new ArrayList<>();
    private final ManifestFinder manifests;
    private final PortCheck portCheck;
    private final SidecarCheck sidecarCheck;
    private final EnvironmentPlanner environments;
    private final CommandResolver commands;

    /**
     * @param inherited the environment of this process, which the applications inherit
     * @param randomAppId creates the id of an application without an id and without its own directory
     */
    Planner(Map<String, String> inherited, LocalPorts ports, Supplier<String> randomAppId, SidecarPlanner sidecars) {
        this.inherited = inherited;
        this.randomAppId = randomAppId;
        this.sidecars = sidecars;
        this.manifests = new ManifestFinder(inherited, errors);
        this.portCheck = new PortCheck(ports, errors, warnings);
        this.sidecarCheck = new SidecarCheck(sidecars, errors, warnings);
        this.environments = new EnvironmentPlanner(inherited, ports);
        this.commands = new CommandResolver(inherited, errors);
    }

    /** What is probably a mistake in the applications planned so far, but does not keep them from starting. */
    List<InputError> warnings() {
        return List.copyOf(warnings);
    }

    /** See {@link ManifestFinder#ignoresDaprsComponents}. */
    boolean ignoresDaprsComponents() {
        return manifests.ignoresDaprsComponents();
    }

    /** @throws InvalidRunException with all errors of all applications */
    List<AppPlan> planAll(RunTemplate template) throws InvalidRunException {
        for (SettingValues app : template.apps()) {
            String path = Objects.requireNonNullElse(app.text(Setting.APP_DIR_PATH), "");
            Path directory = Folders.resolve(inherited, app.directory(), path);
            portCheck.check(app, new AppSettings(app, template.common()).hasSidecar(directory));
        }
        List<AppPlan> plans = new ArrayList<>();
        for (SettingValues app : template.apps()) {
            Path directory = appDirectory(app);
            if (directory != null) {
                String name = String.valueOf(directory.getFileName());
                plans.add(plan(new AppSettings(app, template.common()), directory, () -> name));
            }
        }
        if (errors.isEmpty()) {
            errors.addAll(DependencyCheck.errors(template.apps(), plans));
        }
        return requireValid(plans);
    }

    /** @throws InvalidRunException with all errors of the flags */
    AppPlan planOne(SettingValues flags) throws InvalidRunException {
        AppSettings settings = new AppSettings(flags, SettingValues.ofFlags(flags.directory()));
        portCheck.check(flags, settings.hasSidecar(flags.directory()));
        return requireValid(List.of(plan(settings, flags.directory(), randomAppId)))
                .get(0);
    }

    private List<AppPlan> requireValid(List<AppPlan> plans) throws InvalidRunException {
        if (!errors.isEmpty()) {
            throw new InvalidRunException("Nothing was started:", errors);
        }
        return plans;
    }

    private AppPlan plan(AppSettings settings, Path directory, Supplier<String> defaultId) {
        SettingValues app = settings.app();
        SettingValues common = settings.common();
        String appId = Objects.requireNonNullElseGet(app.text(Setting.APP_ID), defaultId);
        List<Path> resources = manifests.resources(app, directory, common);
        List<Path> configuration = manifests.configuration(app, directory, common);
        boolean hasSidecar = settings.hasSidecar(directory);
        boolean isOnlySidecar = hasSidecar && app.texts(Setting.COMMAND).isEmpty();
        EnvironmentPlanner.Variables variables =
                environments.plan(settings, appId, hasSidecar, resources, configuration);
        AppPlan plan = new AppPlan(
                        appId,
                        directory,
                        isOnlySidecar ? List.of() : commands.resolve(app, directory, variables.withSidecar()),
                        variables.withSidecar(),
                        app.destination(Setting.APP_LOG_DESTINATION, common, LogDestination.fileAndConsole))
                .withLifecycle(new Lifecycle(
                        app.texts(Setting.DEPENDS_ON),
                        !isOnlySidecar && Boolean.parseBoolean(settings.text(Setting.WATCH))));
        AppPlan embeddedPlan = plan.withEnvironment(variables.embedded());
        if (!hasSidecar) {
            return embeddedPlan;
        }
        if (!isOnlySidecar && settings.text(Setting.SIDECAR) == null) {
            plan = plan.withEnvironment(variables.undecided()).withEmbedded(embeddedPlan);
        }
        sidecarCheck.checkProgram(plan, app);
        Path sidecarDirectory = sidecarCheck.workingDirectory(plan, settings, resources);
        return plan.withSidecar(sidecars.plan(plan, sidecarDirectory, settings, resources, configuration));
    }

    private @Nullable Path appDirectory(SettingValues app) {
        String value = app.text(Setting.APP_DIR_PATH);
        if (value == null) {
            errors.add(app.error(Setting.APP_DIR_PATH, "missing (expected: the application's directory)"));
            return null;
        }
        Path directory = Folders.resolve(inherited, app.directory(), value);
        if (!Files.isDirectory(directory)) {
            errors.add(app.error(
                    Setting.APP_DIR_PATH, "'" + value + "' is not a directory (expected: " + directory + " to exist)"));
            return null;
        }
        return directory;
    }
}
