package io.ngrid.console.auth;

/** An authenticated user with their highest role. */
public record User(String name, Role role) {}
