package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Prints text in aligned columns, two spaces apart. Control characters in a cell, such as line breaks, are escaped. */
public final class Table {
    private static final String INDENT = "     ";

    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;
    private final int[] widths;
    private boolean hasNewRows;

    public Table(String... headers) {
        this(List.of(headers));
    }

    public Table(List<String> headers) {
        columns = headers.size();
        widths = new int[columns];
        rows.add(List.copyOf(headers));
    }

    /** Adds a row with one cell for each column. An empty cell is shown as a dash. */
    public void row(Object... cells) {
        row(List.of(cells));
    }

    public void row(List<?> cells) {
        if (cells.size() != columns) {
            throw new IllegalArgumentException(cells.size() + " cells in a table of " + columns + " columns");
        }
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            String text = Printable.of(String.valueOf(cell));
            row.add(text.isEmpty() ? "-" : text);
        }
        rows.add(row);
        hasNewRows = true;
    }

    public boolean hasNewRows() {
        return hasNewRows;
    }

    /** Prints the rows that were added since the last call, the first time with the headers. No column shrinks. */
    public void printTo(PrintWriter out) {
        printTo(out, Integer.MAX_VALUE);
    }

    /** Prints the new rows. If a row is wider than the screen, its last cell is wrapped on the lines below it. */
    public void printTo(PrintWriter out, int screenWidth) {
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                String cell = row.get(i);
                line.append(cell);
                if (i < columns - 1) {
                    line.append(" ".repeat(widths[i] - width(cell) + 2));
                }
            }
            if (line.length() <= screenWidth) {
                out.println(line);
            } else {
                String last = row.get(columns - 1);
                out.println(line.substring(0, line.length() - last.length()).stripTrailing());
                printWrapped(out, last, screenWidth);
            }
        }
        rows.clear();
        hasNewRows = false;
    }

    private static void printWrapped(PrintWriter out, String text, int screenWidth) {
        Pattern line = Pattern.compile("(.{1," + Math.max(1, screenWidth - INDENT.length()) + "}|\\S+)( |$)");
        line.matcher(text).results().forEach(part -> out.println(INDENT + part.group(1)));
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }
}
