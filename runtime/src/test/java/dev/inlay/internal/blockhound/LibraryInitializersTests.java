package dev.inlay.internal.blockhound;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryInitializersTests {

    @ParameterizedTest
    @CsvSource({
        "java.io.File#read sun.net.NetProperties#<clinit> dev.inlay.app.Client#connect, true",
        "java.io.File#read dev.inlay.internal.component.KnownFields#<clinit>, false",
        "java.io.File#read dev.inlay.state.Store#open library.Registry#<clinit>, false",
        "java.io.File#read library.Client#connect java.lang.Thread#run, false"
    })
    void onlyALibraryMayBlockWhileItIsInitialized(String frames, boolean isAccepted) {
        List<StackTraceElement> stack = Stream.of(frames.split(" "))
                .map(frame -> frame.split("#"))
                .map(frame -> new StackTraceElement(frame[0], frame[1], null, 0))
                .toList();

        assertThat(LibraryInitializers.isInInitializerOfLibrary(stack)).isEqualTo(isAccepted);
    }
}
