package dev.inlay.component.redis.internal;

import io.lettuce.core.ScanArgs;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;

/**
 * A pattern of {@link dev.inlay.state.StateStore#keysLike}.
 *
 * @param glob what Redis selects: at least all keys that match
 * @param exact what matches
 */
record KeyPattern(String glob, Pattern exact) {

    /** The number of keys that Redis looks at in one step, which takes it less than a millisecond. */
    static final int STEP = 1000;

    static KeyPattern of(String pattern) {
        StringBuilder glob = new StringBuilder();
        StringBuilder exact = new StringBuilder();
        boolean isEscaped = false;
        for (int c : pattern.codePoints().toArray()) {
            if (c == '\\' && !isEscaped) {
                isEscaped = true;
            } else if ((c == '%' || c == '_') && !isEscaped) {
                // In Redis, a question mark stands for one byte, not for one character.
                glob.append('*');
                exact.append(c == '%' ? ".*" : ".");
            } else {
                isEscaped = false;
                glob.append("*?[]^-\\".indexOf(c) < 0 ? "" : "\\").appendCodePoint(c);
                exact.append(Pattern.quote(Character.toString(c)));
            }
        }
        return new KeyPattern(glob.toString(), Pattern.compile(exact.toString(), Pattern.DOTALL));
    }

    /** The keys that match, of which SCAN may repeat some. Ends early if the subscriber cancels. */
    Flux<String> find(RedisConnection link) {
        return link.scan(ScanArgs.Builder.matches(glob).limit(STEP))
                .filter(key -> exact.matcher(key).matches()
                        && !key.contains(ClusterKeyNames.MARK)
                        && !key.startsWith(RedisWorkflowIndex.MARK));
    }
}
