package dev.inlay.job;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Selects background tasks and jobs for {@link JobClient#search} and {@link JobClient#count}. A query is immutable. */
public final class TaskQuery {

    /** The most tasks on one page. */
    public static final int MAX_LIMIT = 100;

    private static final int MAX_TEXT = 1000;
    private static final TaskQuery ALL = new TaskQuery(null, "", "", 20, "", true);

    private final @Nullable TaskState state;
    private final String method;
    private final String text;
    private final int limit;
    private final String pageToken;
    private final boolean withArguments;

    private TaskQuery(
            @Nullable TaskState state, String method, String text, int limit, String pageToken, boolean withArguments) {
        this.state = state;
        this.method = method;
        this.text = text;
        this.limit = limit;
        this.pageToken = pageToken;
        this.withArguments = withArguments;
    }

    /** {@return a query for all tasks and jobs, with 20 on each page} */
    public static TaskQuery all() {
        return ALL;
    }

    /**
     * Returns a query for one state.
     *
     * @param state the state of the tasks
     * @return the new query
     */
    public static TaskQuery inState(TaskState state) {
        return ALL.withState(state);
    }

    /**
     * Returns a query for a text in all states.
     *
     * @param text a key, a label or another text, as for {@link #withText}
     * @return the new query
     */
    public static TaskQuery matching(String text) {
        return ALL.withText(text);
    }

    /**
     * Returns a copy of this query for one state.
     *
     * @param state the state of the tasks
     * @return the new query
     */
    public TaskQuery withState(TaskState state) {
        return new TaskQuery(
                Objects.requireNonNull(state, "the state is null"), method, text, limit, pageToken, withArguments);
    }

    /**
     * Returns a copy of this query for one method.
     *
     * @param method the name of a job method, such as {@code WelcomeMails.send}, or an empty string for all methods. A search fails for a
     *     name that no instance and no stored work has
     * @return the new query
     */
    public TaskQuery withMethod(String method) {
        return new TaskQuery(state, checked("the method", method), text, limit, pageToken, withArguments);
    }

    /**
     * Returns a copy of this query for the tasks that contain a text in their name, key, label, arguments or reason of failure. Case is ignored.
     *
     * <p>An index finds these, however many other tasks there are: a whole key, name or label, the longest word with a digit in a label, and the
     * id of a failed trigger. Any other text is looked for only in the first tasks of each list; see {@link TaskPage#isComplete}.
     *
     * @param text at most 1,000 characters, or an empty string for all tasks. The name of a method selects that method
     * @return the new query
     */
    public TaskQuery withText(String text) {
        return new TaskQuery(state, method, checked("the text", text), limit, pageToken, withArguments);
    }

    /**
     * Returns a copy of this query with another size of the pages.
     *
     * @param limit the most tasks on a page, from 1 to {@value #MAX_LIMIT}
     * @return the new query
     */
    public TaskQuery withLimit(int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("the limit is " + limit + " (expected: 1 to " + MAX_LIMIT + ")");
        }
        return new TaskQuery(state, method, text, limit, pageToken, withArguments);
    }

    /**
     * Returns a copy of this query for a later page.
     *
     * @param pageToken the {@link TaskPage#nextPageToken} of the previous page, or {@code null} for the first page
     * @return the new query
     */
    public TaskQuery withPageToken(@Nullable String pageToken) {
        return new TaskQuery(state, method, text, limit, Objects.requireNonNullElse(pageToken, ""), withArguments);
    }

    /** {@return a copy of this query that neither returns arguments nor looks for its text in them} */
    public TaskQuery withoutArguments() {
        return new TaskQuery(state, method, text, limit, pageToken, false);
    }

    private static String checked(String subject, String value) {
        if (Objects.requireNonNull(value, subject + " is null").length() > MAX_TEXT) {
            throw new IllegalArgumentException(
                    subject + " has " + value.length() + " characters (expected: at most " + MAX_TEXT + ")");
        }
        return value;
    }

    /** {@return the state of the tasks, or {@code null} for all states} */
    public @Nullable TaskState state() {
        return state;
    }

    /** {@return the name of the method, or an empty text for all methods} */
    public String method() {
        return method;
    }

    /** {@return the text that is looked for, which may be empty} */
    public String text() {
        return text;
    }

    /** {@return the largest number of tasks on a page} */
    public int limit() {
        return limit;
    }

    /** {@return the token of the page, which is empty for the first page} */
    public String pageToken() {
        return pageToken;
    }

    /** {@return whether the arguments of tasks are searched and returned} */
    public boolean hasArguments() {
        return withArguments;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TaskQuery query
                && state == query.state
                && method.equals(query.method)
                && text.equals(query.text)
                && limit == query.limit
                && pageToken.equals(query.pageToken)
                && withArguments == query.withArguments;
    }

    @Override
    public int hashCode() {
        return Objects.hash(state, method, text, limit, pageToken, withArguments);
    }

    @Override
    public String toString() {
        return "TaskQuery[state=" + state + ", method=" + method + ", text=" + text + ", limit=" + limit
                + ", pageToken=" + pageToken + ", withArguments=" + withArguments + "]";
    }
}
