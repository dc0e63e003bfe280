package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.internal.job.model.TaskNames;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A task, a job or a failed reminder, as a search finds it. A text that it lacks is empty.
 *
 * @param title what a person knows it by
 * @param time when it is due, has started or has ended
 * @param link the page that says the most about it in this state
 */
record ListedTask(
        String name,
        String method,
        String title,
        String key,
        String state,
        Instant time,
        int failedAttempts,
        String arguments,
        String runId,
        String failedId,
        String reason,
        String stackTrace,
        String link) {

    /** The method of a reminder, whose label is the id of its actor. */
    private static final Pattern ACTOR = Pattern.compile("\\(actor (.*)\\)");

    static ListedTask read(String app, JsonNode task) {
        String name = task.path("name").asText();
        String method = task.path("method").asText();
        JsonNode arguments = task.path("arguments");
        return new ListedTask(
                name,
                method,
                task.path("label").asText(TaskNames.methodOf(name) == null ? name : method),
                task.path("key").asText(),
                task.path("state").asText(),
                Instant.parse(task.path("time").asText()),
                task.path("failedAttempts").asInt(),
                arguments.isMissingNode() ? "" : Excerpts.ofArguments(arguments),
                task.path("runId").asText(),
                task.path("failedId").asText(),
                task.path("reason").asText(),
                task.path("stackTrace").asText(),
                linkOf(app, name, task));
    }

    private static String linkOf(String app, String name, JsonNode task) {
        if (task.has("failedId")) {
            return Links.to(
                    JobRunPage.PATH,
                    "app",
                    app,
                    "name",
                    name,
                    "failure",
                    task.path("failedId").asText());
        } else if (task.has("runId")) {
            return Links.to(
                    JobRunPage.PATH,
                    "app",
                    app,
                    "name",
                    name,
                    "id",
                    task.path("runId").asText());
        }
        return task.path("state").asText().equals("RETRYING")
                ? Links.to(JobRunPage.PATH, "app", app, "name", name)
                : JobPage.link(app, name);
    }

    /** Only for one that has failed. */
    FailedTriggerList.Trigger toTrigger() {
        Matcher actor = ACTOR.matcher(method);
        return new FailedTriggerList.Trigger(
                failedId,
                name,
                actor.matches() ? actor.group(1) + " " + title : "",
                time,
                failedAttempts,
                reason,
                null,
                arguments);
    }
}
