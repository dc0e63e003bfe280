package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A method that returns its state has it written once, and the result and the state stay independent of each other. */
class SharedEncodingTests {

    private static final ActorKey NOTE = new ActorKey("Note", "1");

    /** Counts how often it is written. */
    static final class Text {
        private final AtomicInteger writes = new AtomicInteger();
        private String text;

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Text(String text) {
            this.text = text;
        }

        @JsonValue
        String json() {
            writes.incrementAndGet();
            return text;
        }
    }

    @Actor("Note")
    interface Notes {
        Text write(String text);

        byte[] append(String text);

        Text replace(String text);

        int writes();
    }

    @Actor("Note")
    static class Note {
        private final ActorState<Text> note;

        Note(ActorState<Text> note) {
            this.note = note;
        }

        public Text write(String text) {
            Text next = new Text(text);
            note.set(next);
            return next;
        }

        public Text append(String text) {
            Text current = note.get().orElseThrow();
            current.text += text;
            return current;
        }

        public Text replace(String text) {
            Text previous = note.get().orElseThrow();
            note.set(new Text(text));
            return previous;
        }

        public int writes() {
            return note.get().orElseThrow().writes.get();
        }
    }

    private final LocalActors actors = new LocalActors(Note.class);
    private final Notes note = actors.client.proxy(Notes.class, "1");

    @Test
    void aValueThatIsReturnedAndSavedIsWrittenOnce() {
        assertThat(note.write("tea").text).isEqualTo("tea");
        assertThat(actors.state(NOTE)).isEqualTo(Map.of("state", "\"tea\""));
        assertThat(note.writes()).isEqualTo(1);
    }

    @Test
    void anObjectThatAnEarlierCallHasReturnedIsWrittenAgain() {
        note.write("tea");
        note.append(" and milk");
        assertThat(actors.state(NOTE)).isEqualTo(Map.of("state", "\"tea and milk\""));
    }

    @Test
    void anotherValueOfTheSameTypeHasItsOwnJson() {
        note.write("tea");
        assertThat(note.replace("milk").text).isEqualTo("tea");
        assertThat(actors.state(NOTE)).isEqualTo(Map.of("state", "\"milk\""));
    }

    @Test
    void aCallerWhoChangesTheBytesOfTheResultDoesNotChangeWhatTheActorHasSaved() {
        note.write("a");
        byte[] json = note.append("a");
        Arrays.fill(json, 1, json.length - 1, (byte) 'b');
        // The actor would take this for no change if it had the same array.
        note.write("bb");
        assertThat(actors.state(NOTE)).isEqualTo(Map.of("state", "\"bb\""));
    }
}
