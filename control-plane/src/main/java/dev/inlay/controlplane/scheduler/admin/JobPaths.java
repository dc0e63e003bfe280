package dev.inlay.controlplane.scheduler.admin;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.TargetActorReminder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts between keys and the names of jobs on Dapr's command line, such as {@code app/shop/report}. */
final class JobPaths {

    private static final String SEPARATOR = "||";

    /** Dapr's sidecars keep the timers of workflows as reminders of these actor types. */
    private static final Pattern WORKFLOW_TYPE =
            Pattern.compile("dapr\\.internal\\.[^.]*\\.(.*)\\.(workflow|activity)");

    private JobPaths() {}

    static String of(NamedJob job) {
        if (!job.getMetadata().getTarget().hasActor()) {
            return String.join("/", "app", job.getMetadata().getAppId(), job.getName());
        }
        TargetActorReminder actor = job.getMetadata().getTarget().getActor();
        Matcher internal = WORKFLOW_TYPE.matcher(actor.getType());
        if (!internal.matches()) {
            return String.join("/", "actor", actor.getType(), actor.getId(), job.getName());
        }
        return internal.group(2).equals("workflow")
                ? String.join("/", "workflow", internal.group(1), actor.getId(), job.getName())
                : String.join("/", "activity", internal.group(1), actor.getId());
    }

    /** @throws IllegalArgumentException if the path is not that of one job */
    static String key(String namespace, String path) {
        String[] parts = path.split("/", -1);
        return switch (form(parts)) {
            case "app/*/*" -> new QueueTarget.Application(namespace, parts[1]).text() + parts[2];
            case "actor/*/*/*" ->
                new QueueTarget.ActorType(namespace, parts[1]).text() + parts[2] + SEPARATOR + parts[3];
            case "workflow/*/*/*" -> internal(namespace, parts[1], "workflow") + parts[2] + SEPARATOR + parts[3];
            case "activity/*/*" -> internal(namespace, parts[1], "activity") + parts[2] + SEPARATOR + "run-activity";
            default ->
                throw new IllegalArgumentException("'" + path + "' is not the name of a job (expected: app/APP_ID/NAME,"
                        + " actor/TYPE/ID/NAME, workflow/APP_ID/INSTANCE/NAME or activity/APP_ID/ID)");
        };
    }

    /**
     * What the keys of a group of jobs start with.
     *
     * @throws IllegalArgumentException if the path is not that of a group
     */
    static List<String> prefixes(String namespace, String path) {
        String[] parts = path.split("/", -1);
        String[] kinds = JobKeys.ofNamespace(namespace);
        return switch (form(parts)) {
            case "all" -> List.of(kinds);
            case "app" -> List.of(kinds[0]);
            case "app/*" -> List.of(new QueueTarget.Application(namespace, parts[1]).text());
            case "actor/*" -> List.of(new QueueTarget.ActorType(namespace, parts[1]).text());
            case "actor/*/*" -> List.of(new QueueTarget.ActorType(namespace, parts[1]).text() + parts[2] + SEPARATOR);
            case "workflow" -> List.of(kinds[1] + InternalActorTypes.PREFIX + namespace + ".");
            case "workflow/*" ->
                List.of(internal(namespace, parts[1], "workflow"), internal(namespace, parts[1], "activity"));
            case "workflow/*/*" ->
                List.of(
                        internal(namespace, parts[1], "workflow") + parts[2] + SEPARATOR,
                        internal(namespace, parts[1], "activity") + parts[2] + "::");
            default ->
                throw new IllegalArgumentException("'" + path + "' is not a group of jobs (expected: all, app[/APP_ID],"
                        + " actor/TYPE[/ID] or workflow[/APP_ID[/INSTANCE]])");
        };
    }

    /** An empty part, as from a variable that is not set, matches no form. */
    private static String form(String[] parts) {
        return List.of(parts).contains("") || parts[0].contains("*") ? "" : parts[0] + "/*".repeat(parts.length - 1);
    }

    private static String internal(String namespace, String appId, String kind) {
        return new QueueTarget.ActorType(namespace, InternalActorTypes.PREFIX + namespace + "." + appId + "." + kind)
                .text();
    }
}
