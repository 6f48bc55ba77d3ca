package dev.pileus.model.text;

import java.util.Comparator;

/// Orders names ignoring case, and compares runs of digits as numbers: `web-2` before `web-10`.
public enum NaturalOrder implements Comparator<String> {
    IGNORING_CASE;

    @Override
    public int compare(String left, String right) {
        int leftAt = 0;
        int rightAt = 0;
        while (leftAt < left.length() && rightAt < right.length()) {
            int leftEnd = endOfPart(left, leftAt);
            int rightEnd = endOfPart(right, rightAt);
            int order =
                    compareParts(
                            left.substring(leftAt, leftEnd), right.substring(rightAt, rightEnd));
            if (order != 0) {
                return order;
            }
            leftAt = leftEnd;
            rightAt = rightEnd;
        }
        return Integer.compare(left.length() - leftAt, right.length() - rightAt);
    }

    /// Returns the exclusive end of the run of digits or of non-digits that begins at `start`.
    private static int endOfPart(String text, int start) {
        boolean digits = isDigit(text.charAt(start));
        int end = start + 1;
        while (end < text.length() && isDigit(text.charAt(end)) == digits) {
            end++;
        }
        return end;
    }

    private static int compareParts(String left, String right) {
        if (isDigit(left.charAt(0)) && isDigit(right.charAt(0))) {
            var leftNumber = withoutLeadingZeros(left);
            var rightNumber = withoutLeadingZeros(right);
            int order = Integer.compare(leftNumber.length(), rightNumber.length());
            return order != 0 ? order : leftNumber.compareTo(rightNumber);
        }
        return left.compareToIgnoreCase(right);
    }

    private static String withoutLeadingZeros(String digits) {
        int start = 0;
        while (start < digits.length() && digits.charAt(start) == '0') {
            start++;
        }
        return digits.substring(start);
    }

    private static boolean isDigit(char letter) {
        return letter >= '0' && letter <= '9';
    }
}
