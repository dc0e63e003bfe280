package dev.inlay.spring.internal.start;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.ResourceUtils;
import org.springframework.util.StringUtils;

/**
 * Where the application runs.
 *
 * @param isDevelopment whether a test, a build tool, an IDE or {@code inlay run} has started it, or it is a training run
 * @param place the container or platform whose disk the next deployment replaces, as {@code in a container}; null on an ordinary
 *     machine and in development
 */
public record Deployment(boolean isDevelopment, @Nullable String place) {

    /** Of platforms whose containers can be virtual machines: Cloud Run, ECS, Lambda, Azure Container Apps and Fly.io. */
    private static final List<String> VARIABLES = List.of(
            "K_SERVICE",
            "CLOUD_RUN_JOB",
            "ECS_CONTAINER_METADATA_URI_V4",
            "AWS_LAMBDA_FUNCTION_NAME",
            "CONTAINER_APP_NAME",
            "FLY_APP_NAME");

    /** Of Docker, and of Podman and CRI-O. */
    private static final List<String> MARKER_FILES = List.of(".dockerenv", "run/.containerenv");

    private static final List<String> BUILD_FILES =
            List.of("pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

    /** Gradle's classes are the deepest, in {@code build/classes/java/main}. */
    private static final int MAX_DEPTH_OF_CLASSES = 4;

    /** Must be called on the thread that starts the application. */
    public static Deployment of(Environment environment, @Nullable ClassLoader classes) {
        return of(environment, Path.of("/"), TestDetector.isTest() || hasClassesOfProject(classes));
    }

    /**
     * @param root of the file system
     * @param looksLikeDevelopment does not count on a platform, where some images start the application with its build tool
     */
    static Deployment of(Environment environment, Path root, boolean looksLikeDevelopment) {
        String platform = platform(environment);
        if (isTrainingRun()
                || environment.getProperty(
                        "inlay.development", Boolean.class, platform == null && looksLikeDevelopment)) {
            return new Deployment(true, null);
        }
        return new Deployment(false, platform == null && isContainer(root) ? "in a container" : platform);
    }

    /** Whether Spring ends the JVM before any bean starts, as for the class archive in the build of an image. */
    public static boolean isTrainingRun() {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
                SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
    }

    /** Whether a test starts the application, unless that test says that the application is deployed. */
    public boolean isTest() {
        return isDevelopment && TestDetector.isTest();
    }

    private static @Nullable String platform(Environment environment) {
        CloudPlatform platform = CloudPlatform.getActive(environment);
        if (platform != null && platform != CloudPlatform.NONE) {
            return "on the platform " + platform;
        }
        return VARIABLES.stream().anyMatch(environment::containsProperty) ? "in a container" : null;
    }

    private static boolean isContainer(Path root) {
        try {
            // containerd leaves no marker, but the root is made of the image's layers.
            return MARKER_FILES.stream().map(root::resolve).anyMatch(Files::exists)
                    || Files.readString(root.resolve("proc/self/mounts"), StandardCharsets.ISO_8859_1)
                            .contains("overlay / overlay ");
        } catch (IOException notLinux) {
            return false;
        }
    }

    /** An image can have its classes in a folder, too, but not below a build file. */
    static boolean hasClassesOfProject(@Nullable ClassLoader classes) {
        try {
            return classes != null
                    && classes.resources("")
                            .filter(ResourceUtils::isFileURL)
                            .map(folder -> StringUtils.uriDecode(folder.getPath(), StandardCharsets.UTF_8))
                            .flatMap(folder -> Stream.iterate(new File(folder), Objects::nonNull, File::getParentFile)
                                    .limit(MAX_DEPTH_OF_CLASSES + 1))
                            .anyMatch(folder -> BUILD_FILES.stream().anyMatch(name -> new File(folder, name).exists()));
        } catch (UncheckedIOException | IllegalArgumentException unreadable) {
            return false;
        }
    }
}
