package dev.inlay.cli.run;

import dev.inlay.cli.terminal.Folders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The applications of a template with their manifests. Unlike a run, this needs neither their programs nor their ports.
 *
 * @param errors what makes the template invalid
 */
public record TemplateApps(List<App> apps, List<String> errors, List<String> warnings) {

    /** An application, with absolute paths. */
    public record App(String appId, Path directory, List<Path> resources, List<Path> configuration) {}

    /** Reads a template file. */
    public static TemplateApps read(Path file, Map<String, String> environment) {
        List<App> apps = new ArrayList<>();
        List<InputError> errors = new ArrayList<>();
        List<InputError> warnings = new ArrayList<>();
        try {
            RunTemplate template = TemplateReader.readFile(file, warnings::add);
            // A missing path is reported by the validation of the application that names it.
            ManifestFinder manifests = new ManifestFinder(environment, new ArrayList<>());
            for (SettingValues app : template.apps()) {
                String path = Objects.requireNonNullElse(app.text(Setting.APP_DIR_PATH), ".");
                Path directory = Folders.resolve(environment, app.directory(), path);
                apps.add(new App(
                        Objects.requireNonNullElse(app.text(Setting.APP_ID), String.valueOf(directory.getFileName())),
                        directory,
                        manifests.resources(app, directory, template.common()),
                        manifests.configuration(app, directory, template.common())));
            }
        } catch (InvalidRunException e) {
            errors.addAll(e.errors());
        }
        return new TemplateApps(apps, texts(errors), texts(warnings));
    }

    private static List<String> texts(List<InputError> errors) {
        return errors.stream().map(InputError::toString).toList();
    }
}
