package com.example.post;

import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.job.TaskOptions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The calls that take part in transactions. The name of a call begins with its group, which is the id of a {@link Mailbox}, and a space. */
enum Call {
    TASK,
    TASK_WITH_KEY,
    JOB,
    EVENT,
    START,
    SIGNAL,
    STATE;

    private static final Set<String> ARRIVED = ConcurrentHashMap.newKeySet();
    private static final String KEYED = "keyed ";

    void make(Office.Clients clients, String name) {
        switch (this) {
            case TASK -> clients.jobs().enqueue(Mails.class, mails -> mails.welcome(name));
            case TASK_WITH_KEY ->
                clients.jobs()
                        .enqueue(
                                Mails.class,
                                mails -> mails.welcome(KEYED + name),
                                TaskOptions.now().withKey(name));
            case JOB -> clients.jobs().schedule(name, JobOptions.after(Duration.ofDays(1)));
            case EVENT -> clients.events().publish("pubsub", "users", name);
            case START -> clients.workflows().start(Onboarding.class, name.replace(' ', '_'), flow -> flow.run(name));
            case SIGNAL -> clients.workflows().signal(Mailbox.class, name.split(" ", 2)[0], box -> box.add(name));
            case STATE -> {
                clients.state().save(name, true);
                ARRIVED.add("saved " + name);
            }
        }
    }

    void arrived(String name) {
        ARRIVED.add(this + " " + name);
    }

    /** The names of the group's calls that have had their effect. */
    Stream<String> effects(Office.Clients clients, String group) {
        Stream<String> all = switch (this) {
            case TASK, EVENT, START -> arrivals(this + " ");
            case TASK_WITH_KEY -> arrivals(TASK + " " + KEYED);
            case JOB -> clients.jobs().list().stream().map(ScheduledJob::name);
            case SIGNAL -> clients.workflows().query(Mailbox.class, group, Mailbox::letters).stream();
            case STATE ->
                arrivals("saved ")
                        .filter(name -> name.startsWith(group + " ")
                                && clients.state().get(name, Boolean.class).isPresent());
        };
        return all.filter(name -> name.startsWith(group + " "));
    }

    private static Stream<String> arrivals(String prefix) {
        return ARRIVED.stream().filter(each -> each.startsWith(prefix)).map(each -> each.substring(prefix.length()));
    }
}
