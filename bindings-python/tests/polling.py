"""In virtual time, a test's CPU time grows with its number of polls."""

# The options of a driver whose intermediate states do not matter to the test.
RARE_POLLS = {"interval": 300}
