package io.github.raftns.namesrv.server.http;

/** Ends a request with a status other than 200 and a message for the caller. */
public final class RequestFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    private RequestFailed(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    public static RequestFailed badRequest(String message) {
        return new RequestFailed(400, message);
    }

    /** Makes a browser ask for an access key and its secret. */
    static RequestFailed unauthorized(String message) {
        return new RequestFailed(401, message);
    }

    static RequestFailed forbidden(String message) {
        return new RequestFailed(403, message);
    }

    public static RequestFailed notFound(String message) {
        return new RequestFailed(404, message);
    }

    /** Returns status 503, for a request that may succeed later. */
    public static RequestFailed unavailable(String message) {
        return new RequestFailed(503, message);
    }

    Response response() {
        Response error = Response.error(status, getMessage());
        return status == 401
                ? error.withHeader("WWW-Authenticate", "Basic realm=\"raftns\", charset=\"UTF-8\"")
                : error;
    }
}
