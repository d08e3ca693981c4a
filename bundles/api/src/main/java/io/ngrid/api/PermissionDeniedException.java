package io.ngrid.api;

/** Replaced by the merge. */
public class PermissionDeniedException extends NotExecutedException {
    private static final long serialVersionUID = 1;
    public PermissionDeniedException(String message) { super(message); }
}
