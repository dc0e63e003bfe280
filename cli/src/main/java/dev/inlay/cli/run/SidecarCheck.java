package dev.inlay.cli.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks that the sidecar of an application can start: its program exists, and it finds the files of its components. */
record SidecarCheck(SidecarPlanner sidecars, List<InputError> errors, List<InputError> warnings) {

    /** Reports an application that needs the sidecar if that has not been built. */
    void checkProgram(AppPlan plan, SettingValues app) {
        List<String> typed = app.texts(Setting.COMMAND);
        if (!sidecars.hasProgram() && typed.isEmpty()) {
            errors.add(app.error(
                    Setting.COMMAND,
                    "there is none, and the sidecar has not been built (expected: a start by the script inlay, which"
                            + " builds it)"));
        } else if (!sidecars.hasProgram() && plan.hasCommand()) {
            errors.add(app.error(
                    Setting.COMMAND,
                    "'" + typed.get(0)
                            + "' needs the sidecar, which has not been built (expected: a"
                            + " start by the script inlay, which builds it; or false for "
                            + app.error(Setting.SIDECAR, "").name() + ", if the application has Inlay's starter)"));
        }
    }

    /** The directory of the application; with a warning, that of the template if a component's file is only there. */
    Path workingDirectory(AppPlan plan, AppSettings settings, List<Path> resources) {
        SettingValues common = settings.common();
        Optional<Path> file = ComponentFiles.onlyIn(common.directory(), plan.directory(), resources);
        if (file.isEmpty()) {
            return plan.directory();
        }
        warnings.add(settings.app()
                .error(
                        Setting.APP_DIR_PATH,
                        "the sidecar runs in " + common.directory() + " instead, because its file " + file.get()
                                + " is there (expected: an absolute path in the component, or the file moved to "
                                + plan.directory() + ")"));
        return common.directory();
    }
}
