/** Serves Dapr's HTTP and gRPC API and its metrics. */
@NullMarked
package dev.inlay.spring.internal.api;

import org.jspecify.annotations.NullMarked;
