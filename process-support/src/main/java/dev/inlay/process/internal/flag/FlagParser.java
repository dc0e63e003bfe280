package dev.inlay.process.internal.flag;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Parses a command line like Go's pflag: {@code --name value} or {@code --name=value}, with one dash or two. Boolean flags accept
 * a value only after {@code =}. Lists are separated by commas, and their flags can be repeated. {@code --} ends the flags; other
 * arguments are ignored.
 */
public final class FlagParser {

    private final Map<String, Flag> known = new HashMap<>();
    private final Map<String, Object> values = new HashMap<>();
    private final Set<String> given = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> arguments;
    private int next;
    private boolean helpWanted;

    /** @param flags the supported flags */
    public FlagParser(List<Flag> flags, List<String> arguments) {
        this.arguments = arguments;
        for (Flag flag : flags) {
            known.put(flag.name(), flag);
            values.put(flag.name(), flag.type().read(flag.defaultText()));
        }
    }

    /** @throws InvalidFlagException for the first invalid argument */
    public ParsedFlags parse() throws InvalidFlagException {
        while (next < arguments.size() && !helpWanted) {
            String argument = arguments.get(next++);
            if (argument.equals("--")) {
                break;
            }
            if (argument.startsWith("-") && argument.length() == 2) {
                shorthand(argument);
            } else if (argument.startsWith("-") && argument.length() > 2) {
                flag(argument.startsWith("--") ? argument : "-" + argument);
            }
        }
        return new ParsedFlags(values, given, warnings, helpWanted);
    }

    private void shorthand(String argument) throws InvalidFlagException {
        if (!argument.equals("-h")) {
            throw new InvalidFlagException("unknown shorthand flag: '" + argument.charAt(1) + "' in " + argument);
        }
        helpWanted = true;
    }

    private void flag(String argument) throws InvalidFlagException {
        String nameAndValue = argument.substring(2);
        if (nameAndValue.startsWith("-") || nameAndValue.startsWith("=")) {
            throw new InvalidFlagException("bad flag syntax: " + argument);
        }
        int equals = nameAndValue.indexOf('=');
        String name = equals < 0 ? nameAndValue : nameAndValue.substring(0, equals);
        Flag flag = known.get(name);
        if (flag != null) {
            set(flag, equals < 0 ? valueAfter(flag) : nameAndValue.substring(equals + 1));
        } else if (name.equals("help")) {
            helpWanted = true;
        } else {
            throw new InvalidFlagException("unknown flag: --" + name);
        }
    }

    private String valueAfter(Flag flag) throws InvalidFlagException {
        if (flag.type() == ValueType.SWITCH) {
            return "true";
        }
        if (next == arguments.size()) {
            throw new InvalidFlagException("flag needs an argument: --" + flag.name());
        }
        return arguments.get(next++);
    }

    private void set(Flag flag, String text) throws InvalidFlagException {
        Object value;
        try {
            value = flag.type().read(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidFlagException(
                    "invalid argument \"" + text + "\" for \"--" + flag.name() + "\" flag: " + e.getMessage());
        }
        boolean isRepeated = !given.add(flag.name());
        values.merge(
                flag.name(),
                value,
                (before, now) -> isRepeated && before instanceof List ? concatenate(before, now) : now);
        if (flag.deprecation() != null && !isRepeated) {
            warnings.add("Flag --" + flag.name() + " has been deprecated, " + flag.deprecation());
        }
    }

    private static List<Object> concatenate(Object before, Object now) {
        List<Object> all = new ArrayList<>((List<?>) before);
        all.addAll((List<?>) now);
        return all;
    }
}
