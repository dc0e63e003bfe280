package dev.inlay.api.tests;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Calls bidirectional streaming methods with a single request message. */
final class BidiStreamingCall {

    private BidiStreamingCall() {}

    /** Sends the message and returns all responses. Does not close the request stream. */
    static <Q, A> Iterator<A> call(Channel channel, MethodDescriptor<Q, A> method, Q message) {
        CompletableFuture<List<A>> completion = new CompletableFuture<>();
        List<A> responses = new ArrayList<>();
        StreamObserver<Q> call = ClientCalls.asyncBidiStreamingCall(
                channel.newCall(method, CallOptions.DEFAULT), new StreamObserver<>() {
                    @Override
                    public void onNext(A response) {
                        responses.add(response);
                    }

                    @Override
                    public void onError(Throwable error) {
                        completion.completeExceptionally(error);
                    }

                    @Override
                    public void onCompleted() {
                        completion.complete(responses);
                    }
                });
        call.onNext(message);
        try {
            return completion.join().iterator();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
