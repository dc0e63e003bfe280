package dev.inlay.internal.failure;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shortens a stack trace that is to be stored. It keeps the root cause and the lines of the application, and counts what it leaves out. */
public final class StackTraces {

    private static final int MAX_CAUSES = 6;
    private static final int MAX_HEADING = 1000;
    private static final int MAX_FRAMES = 12;
    private static final int MAX_FRAME = 250;

    /** A chain of causes can be circular. */
    private static final int MAX_SEARCHED = 100;

    /** The most that the line for omitted frames takes. One can follow each heading and each frame. */
    private static final int GAP = "\n\t... 1000000 more".length();

    private static final String ELLIPSIS = "…";

    private StackTraces() {}

    /** @param maxBytes in UTF-8; at least 1,000 */
    public static String of(Throwable failure, int maxBytes) {
        return of(failure.toString(), failure, maxBytes);
    }

    /**
     * @param heading replaces the type and the message of the outermost exception
     * @param maxBytes in UTF-8; at least 1,000
     */
    public static String of(String heading, Throwable failure, int maxBytes) {
        List<Section> sections = new ArrayList<>();
        List<Throwable> chain = chainOf(failure);
        List<StackTraceElement> enclosing = List.of();
        for (Throwable cause : chain) {
            Section section = new Section(sections.isEmpty() ? heading : "Caused by: " + cause, cause, enclosing);
            sections.add(section);
            enclosing = section.stack;
        }
        if (chain.stream().noneMatch(StackTraces::hasApplicationFrame)) {
            // Reactor's block() throws the exception of another thread, and attaches the stack of its caller in this
            // way.
            chain.stream()
                    .flatMap(cause -> Stream.of(cause.getSuppressed()))
                    .filter(StackTraces::hasApplicationFrame)
                    .findFirst()
                    .ifPresent(caller -> sections.add(new Section("Suppressed: " + caller, caller, List.of())));
        }
        return fit(sections, maxBytes);
    }

    /** Where a thread is, in the same form. */
    public static String of(Thread thread, int maxBytes) {
        Throwable stack = new Throwable();
        stack.setStackTrace(thread.getStackTrace());
        return of(thread.getName(), stack, maxBytes);
    }

    private static List<Throwable> chainOf(Throwable failure) {
        List<Throwable> chain = new ArrayList<>(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_SEARCHED)
                .distinct()
                .toList());
        if (chain.size() > MAX_CAUSES) {
            chain.subList(MAX_CAUSES - 1, chain.size() - 1).clear();
        }
        return chain;
    }

    private static boolean hasApplicationFrame(Throwable failure) {
        return Stream.of(failure.getStackTrace()).anyMatch(FrameRanks::isOfApplication);
    }

    /** The headings get at most half of the room, and the frames of all exceptions compete for the rest. */
    private static String fit(List<Section> sections, int maxBytes) {
        int maxHeading = Math.min(MAX_HEADING, maxBytes / 2 / sections.size());
        int room = maxBytes;
        for (Section section : sections) {
            room -= bytes(cut(section.heading, maxHeading)) + 1 + GAP;
        }
        List<Frame> frames = sections.stream()
                .flatMap(Section::bestFrames)
                .sorted(Comparator.comparingInt(Frame::rank))
                .toList();
        for (Frame frame : frames) {
            room -= bytes(frame.section().line(frame.index())) + GAP;
            if (room < 0) {
                break;
            }
            frame.section().shown.set(frame.index());
        }
        return sections.stream().map(section -> section.text(maxHeading)).collect(Collectors.joining("\n"));
    }

    private static int bytes(String text) {
        return text.getBytes(UTF_8).length;
    }

    /** Does not split a character. */
    private static String cut(String text, int maxBytes) {
        if (text.length() <= maxBytes && bytes(text) <= maxBytes) {
            return text;
        }
        CharBuffer characters = CharBuffer.wrap(text);
        UTF_8.newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(characters, ByteBuffer.allocate(maxBytes - bytes(ELLIPSIS)), true);
        return text.substring(0, characters.position()) + ELLIPSIS;
    }

    private record Frame(Section section, int index, int rank) {}

    /** One exception with its frames. */
    private static final class Section {

        private final String heading;
        private final List<StackTraceElement> stack;

        /** The frames from here on are those of the enclosing exception, too. */
        private final int firstCommon;

        private final BitSet shown = new BitSet();

        Section(String heading, Throwable failure, List<StackTraceElement> enclosing) {
            this.heading = heading;
            this.stack = List.of(failure.getStackTrace());
            int own = stack.size();
            int other = enclosing.size();
            // The first frame stays, because it says where the exception was created.
            while (own > 1 && other > 0 && stack.get(own - 1).equals(enclosing.get(other - 1))) {
                own--;
                other--;
            }
            this.firstCommon = own;
        }

        Stream<Frame> bestFrames() {
            int[] ranks = FrameRanks.of(stack);
            return IntStream.range(0, firstCommon)
                    .filter(index -> ranks[index] != FrameRanks.NONE)
                    .mapToObj(index -> new Frame(this, index, ranks[index]))
                    .sorted(Comparator.comparingInt(Frame::rank))
                    .limit(MAX_FRAMES);
        }

        String line(int index) {
            return "\n\tat " + cut(stack.get(index).toString(), MAX_FRAME);
        }

        String text(int maxHeading) {
            StringBuilder text = new StringBuilder(cut(heading, maxHeading));
            int next = 0;
            for (int index : shown.stream().toArray()) {
                text.append(gap(index - next)).append(line(index));
                next = index + 1;
            }
            return text.append(gap(stack.size() - next)).toString();
        }

        private static String gap(int frames) {
            return frames == 0 ? "" : "\n\t... " + frames + " more";
        }
    }
}
