package dev.inlay.internal.job.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Who accepts a due job. Each target has a queue for the jobs that wait for it. */
public sealed interface QueueTarget {

    /** The stored form, which {@code toString} returns, too. That of an application or actor type begins the keys of its jobs. */
    String text();

    /** Reverses {@link #text}, for the names that a store has read. */
    static QueueTarget parse(String text) {
        Matcher parts = Application.TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not the target of a queue");
        } else if (parts.group("actor") != null) {
            return new ActorType(parts.group("actorNamespace"), parts.group("actor"));
        }
        Application app = new Application(parts.group("namespace"), parts.group("app"));
        if (parts.group("method") == null) {
            return app;
        }
        Method method = new Method(app, parts.group("method"), parts.group("job") != null);
        return parts.group("key") == null ? method : method.withKey(parts.group("key"));
    }

    /** Whether it is a method, or one of its concurrency keys. */
    default boolean isOfMethod() {
        return withoutKey() instanceof Method;
    }

    /** For a target that {@link #isOfMethod}. */
    default Method asMethod() {
        return (Method) withoutKey();
    }

    /** The method of a concurrency key. Any other target is returned as it is. */
    default QueueTarget withoutKey() {
        return this instanceof Key key ? key.method() : this;
    }

    /** The app id or the actor type. */
    default String owner() {
        return switch (this) {
            case Application app -> app.appId();
            case ActorType actors -> actors.type();
            case Method _, Key _ -> asMethod().app().appId();
        };
    }

    /** For the jobs of an application that none of its methods has. */
    record Application(String namespace, String appId) implements QueueTarget {

        private static final Pattern TEXT = Pattern.compile(
                "actorreminder\\|\\|(?<actorNamespace>.*?)\\|\\|(?<actor>.*)\\|\\|"
                        + "|app\\|\\|(?<namespace>.*?)\\|\\|(?<app>.*?)\\|\\|(?:#(?<method>[^#]*)(?<job>#)??(?:#(?<key>[^#]+))?)?",
                Pattern.DOTALL);

        @Override
        public String text() {
            return "app||" + namespace + "||" + appId + "||";
        }

        /** A {@code @Durable} method. */
        public Method taskMethod(String name) {
            return new Method(this, name, false);
        }

        /** A {@code @Job} method. */
        public Method jobMethod(String name) {
            return new Method(this, name, true);
        }

        @Override
        public String toString() {
            return text();
        }
    }

    /** For the reminders of an actor type. */
    record ActorType(String namespace, String type) implements QueueTarget {

        @Override
        public String text() {
            return "actorreminder||" + namespace + "||" + type + "||";
        }

        @Override
        public String toString() {
            return text();
        }
    }

    /**
     * For the jobs of a method. It is no part of their keys, because the methods of an application change.
     *
     * @param name has no number sign, as the name of a job has none
     * @param isJob whether it is a {@code @Job} method, whose jobs every release can run
     */
    record Method(Application app, String name, boolean isJob) implements QueueTarget {

        @Override
        public String text() {
            return app.text() + "#" + name + (isJob ? "#" : "");
        }

        /** @param key as {@link TaskNames#concurrencyKey} returns it */
        public Key withKey(String key) {
            return new Key(this, key);
        }

        /** Stands for all concurrency keys of this method. */
        public Key withAnyKey() {
            return withKey("*");
        }

        @Override
        public String toString() {
            return text();
        }
    }

    /** For the tasks of a method that have one concurrency key. */
    record Key(Method method, String key) implements QueueTarget {

        /** What the texts of all keys of a target begin with. */
        public static String prefixOf(QueueTarget target) {
            return target.text() + "#";
        }

        @Override
        public String text() {
            return prefixOf(method) + key;
        }

        @Override
        public String toString() {
            return text();
        }
    }
}
