package dev.inlay.spring.values;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.values.Shop.Version;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles a version of an application, so that both versions have the same classes and differ only by the {@link Refactoring}s. */
final class ShopBuild {

    static final String APPLICATION = "shop.Application";

    private static final String COMMON = """
            package shop;

            import com.fasterxml.jackson.annotation.*;
            import dev.inlay.actor.*;
            import dev.inlay.job.*;
            import dev.inlay.pubsub.*;
            import dev.inlay.spring.values.Shop;
            import dev.inlay.spring.values.Shop.*;
            import dev.inlay.state.*;
            import dev.inlay.workflow.*;
            import java.time.Duration;
            import java.util.*;
            import org.springframework.boot.autoconfigure.SpringBootApplication;
            import org.springframework.stereotype.Component;

            @SpringBootApplication
            class Application {}

            record City(String name) {
                public String toString() { return name; }
            }

            record PlainCity(@JsonValue String name) {
                public String toString() { return name; }
            }
            """;

    /** A {@code #} stands for the label of the refactoring. */
    private static final String OF_REFACTORING = """
            record #Value(String key, String status, <declarations>) {
                static #Value write(String key, Journal journal) {
                    journal.written(key, <version>);
                    return new #Value(key, "new", <arguments>);
                }

                #Value edit() { return new #Value(key, "edited", <names>); }

                Reading read() {
                    return new Reading(<version>, status.equals("edited"), Arrays.asList(new Object[] {<names>}).toString());
                }
            }

            @Actor("#-actor")
            class #Actor {
                private final ActorState<#Value> value;
                private final Journal journal;

                #Actor(ActorState<#Value> value, Journal journal) {
                    this.value = value;
                    this.journal = journal;
                }

                public void write(String key) { value.set(#Value.write(key, journal)); }

                public Reading read() { return value.get().orElseThrow().read(); }

                public void edit() { value.set(value.get().orElseThrow().edit()); }
            }

            @Component
            class #Receiver {
                private final Journal journal;

                #Receiver(Journal journal) { this.journal = journal; }

                @Topic(name = "#-event")
                public void event(#Value value) { journal.delivered(value.key(), value.read()); }

                @Job("#-job-*")
                public void job(#Value value) { journal.delivered(value.key(), value.read()); }

                @Durable("#-task")
                public void task(#Value value) { journal.delivered(value.key(), value.read()); }
            }

            @Workflow("#-workflow")
            class #WithArgument {
                private final WorkflowContext flow;
                private boolean isFinished;

                #WithArgument(WorkflowContext flow) { this.flow = flow; }

                @Run
                public Reading run(#Value value) {
                    flow.await(() -> isFinished);
                    return value.read();
                }

                @Signal
                public void finish() { isFinished = true; }
            }

            @Component
            @Activities
            class #Activities {
                private final Journal journal;

                #Activities(Journal journal) { this.journal = journal; }

                public #Value write(String key) { return #Value.write(key, journal); }
            }

            @Workflow("#-activity")
            class #WithActivity {
                private final WorkflowContext flow;
                private final #Activities activities;
                private boolean isFinished;

                #WithActivity(WorkflowContext flow, #Activities activities) {
                    this.flow = flow;
                    this.activities = activities;
                }

                @Run
                public Reading run(String key) {
                    #Value value = activities.write(key);
                    flow.await(() -> isFinished);
                    return value.read();
                }

                @Signal
                public void finish() { isFinished = true; }
            }

            @Component("#")
            record #Shop(BlockingStateClient state, BlockingActorClient actors, BlockingPublishClient events,
                    BlockingJobClient jobs, BlockingWorkflowClient workflows, Journal journal) implements Shop {

                public void write(Block block, String key) {
                    switch (block) {
                        case ACTOR -> actors.invoke(new ActorKey("#-actor", key), "write", key, Void.class);
                        case ACTIVITY -> workflows.start(#WithActivity.class, key, flow -> flow.run(key));
                        default -> send(block, key, #Value.write(key, journal));
                    }
                }

                private void send(Block block, String key, #Value value) {
                    switch (block) {
                        case STATE -> state.save(key, value);
                        case EVENT -> events.publish("pubsub", "#-event", value);
                        case JOB -> jobs.schedule(key, JobOptions.after(Duration.ZERO), value);
                        case TASK -> jobs.enqueue(#Receiver.class, receiver -> receiver.task(value));
                        default -> workflows.start(#WithArgument.class, key, flow -> flow.run(value));
                    }
                }

                public Reading read(Block block, String key) {
                    return block == Block.STATE
                            ? state.get(key, #Value.class).orElseThrow().read()
                            : actors.invoke(new ActorKey("#-actor", key), "read", null, Reading.class);
                }

                public void edit(Block block, String key) {
                    if (block == Block.STATE) {
                        state.save(key, state.get(key, #Value.class).orElseThrow().edit());
                    } else {
                        actors.invoke(new ActorKey("#-actor", key), "edit", null, Void.class);
                    }
                }

                public void finish(Block block, String key) {
                    if (block == Block.WORKFLOW) {
                        workflows.signal(#WithArgument.class, key, #WithArgument::finish);
                    } else {
                        workflows.signal(#WithActivity.class, key, #WithActivity::finish);
                    }
                }
            }
            """;

    private ShopBuild() {}

    static URLClassLoader compile(Version version, Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(version.name()));
        Path source = Files.writeString(
                classes.resolve("Application.java"),
                Stream.of(Refactoring.values()).map(each -> code(each, version)).collect(joining("", COMMON, "")));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-parameters", "-proc:none", "-d", classes.toString(), source.toString());
        assertThat(status).as("%s", errors.toString(StandardCharsets.UTF_8)).isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ShopBuild.class.getClassLoader());
    }

    private static String code(Refactoring refactoring, Version version) {
        Refactoring.Fields fields = refactoring.fieldsOf(version);
        return OF_REFACTORING
                .replace("#", refactoring.label())
                .replace("<version>", "Version." + version)
                .replace("<declarations>", fields.declarations())
                .replace("<arguments>", fields.arguments())
                .replace("<names>", fields.declarations().replaceAll("[^,]* (\\w+)", "$1"));
    }
}
