package dev.inlay.cli.local;

/** What the API of an application has answered. */
public record ApiResponse(int statusCode, String body) {}
