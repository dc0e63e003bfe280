package dev.inlay.cli.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Validates the manifests of one application without connecting to anything. */
interface Validator {

    /**
     * @param namespace empty for all
     * @param resources files and folders, relative to the project
     * @param kubernetes whether the manifests are for a cluster
     */
    record Request(
            String appId, String namespace, List<Path> resources, List<Path> configurations, boolean kubernetes) {}

    /**
     * @param errors what prevents the start
     * @param warnings what the start goes on without
     */
    record Reply(List<String> errors, List<String> warnings) {}

    Reply validate(Request request) throws IOException;
}
