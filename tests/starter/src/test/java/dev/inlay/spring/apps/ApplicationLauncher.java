package dev.inlay.spring.apps;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts applications that find each other through a shared registry file, and closes them. */
public final class ApplicationLauncher implements AutoCloseable {

    private final Path folder;
    private final Deque<ConfigurableApplicationContext> applications = new ArrayDeque<>();

    public ApplicationLauncher(Path folder) {
        this.folder = folder;
    }

    /** Starts an application with additional properties in the form {@code --name=value}. */
    public ConfigurableApplicationContext start(
            Class<?> application, String appId, WebApplicationType type, String... properties) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + appId,
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--spring.main.register-shutdown-hook=false",
                "--inlay.isolated=false",
                "--HOME=" + folder,
                "--inlay.name-resolution.type=sqlite",
                "--inlay.name-resolution.configuration.connectionString=" + folder.resolve("registry.db")));
        arguments.addAll(List.of(properties));
        ConfigurableApplicationContext context =
                new SpringApplicationBuilder(application).web(type).run(arguments.toArray(String[]::new));
        applications.push(context);
        return context;
    }

    /** Returns a file for the state of an application, to be set as {@code inlay.state.path}. */
    public Path stateFile(String appId) {
        return folder.resolve(appId + ".db");
    }

    /** Closes the applications in the reverse order of their start. */
    @Override
    public void close() {
        applications.forEach(ConfigurableApplicationContext::close);
    }
}
