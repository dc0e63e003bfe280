package dev.inlay.api.tests;

/** A running instance of Inlay or daprd whose gRPC API is tested. */
interface ApiTarget extends AutoCloseable {

    int grpcPort();

    @Override
    void close();
}
